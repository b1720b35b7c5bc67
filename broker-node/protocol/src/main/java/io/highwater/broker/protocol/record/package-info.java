/// Record batches of format version 2: the unit that producers send, logs store and consumers fetch. The broker works
/// on a batch in the buffer in which it arrived, and reads individual records only where necessary.
@NullMarked
package io.highwater.broker.protocol.record;

import org.jspecify.annotations.NullMarked;
