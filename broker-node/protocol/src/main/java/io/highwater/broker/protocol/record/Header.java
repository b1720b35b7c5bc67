package io.highwater.broker.protocol.record;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/// A record header.
///
/// @param value the header's value; null is distinct from empty
public record Header(String key, @Nullable ByteBuf value) {}
