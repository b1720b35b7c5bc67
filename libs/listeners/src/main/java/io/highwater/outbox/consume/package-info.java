/// Typed listeners: `@KafkaListener` methods that accept a message, and [io.highwater.outbox.consume.Receiver] beans.
///
/// Each record is decoded, and then one transaction covers the inbox check, the handler and its outbox appends. Offsets
/// are committed after the transaction. An undecodable record goes to `<topic>-dlt` immediately. A record whose handler
/// fails goes there after its retries, while other keys continue. During an outage, records wait indefinitely, in
/// order.
@NullMarked
package io.highwater.outbox.consume;

import org.jspecify.annotations.NullMarked;
