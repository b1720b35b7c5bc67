/// Keys and values of the records in `__consumer_offsets`. Generated, one class per specification. The caller writes
/// the two-byte record type before a key, and the two-byte version before a value.
@NullMarked
package io.highwater.broker.protocol.coordinator;

import org.jspecify.annotations.NullMarked;
