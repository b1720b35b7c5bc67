/// Keys and values of the records in `__transaction_state`. Generated, one class per specification. The caller writes
/// the two-byte record type before a key, and the two-byte version before a value.
@NullMarked
package io.highwater.broker.protocol.transaction;

import org.jspecify.annotations.NullMarked;
