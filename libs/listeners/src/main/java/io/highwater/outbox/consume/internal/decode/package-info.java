/// Decodes the type, id and payload of a record, for CloudEvents and for the records of other producers.
@NullMarked
package io.highwater.outbox.consume.internal.decode;

import org.jspecify.annotations.NullMarked;
