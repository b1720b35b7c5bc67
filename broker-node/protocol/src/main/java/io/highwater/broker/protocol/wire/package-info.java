/// Reads and writes the primitive types of the wire protocol on Netty buffers.
@NullMarked
package io.highwater.broker.protocol.wire;

import org.jspecify.annotations.NullMarked;
