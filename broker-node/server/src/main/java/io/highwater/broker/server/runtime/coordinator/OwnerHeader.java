package io.highwater.broker.server.runtime.coordinator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.protocol.record.Header;
import io.highwater.broker.protocol.record.RecordBatchBuilder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The record header that stores the user who owns a group or transactional id, so that per-user usage of limits
/// survives a coordinator reload. Apache Kafka ignores the header.
public final class OwnerHeader {
    private static final String KEY = "highwater.user";

    private OwnerHeader() {}

    /// Appends a coordinator record with the owner header, which is omitted for unauthenticated clients.
    public static void append(RecordBatchBuilder batch, long nowMs, byte[] key, byte @Nullable [] value, String owner) {
        batch.append(
                nowMs,
                Unpooled.wrappedBuffer(key),
                value == null ? null : Unpooled.wrappedBuffer(value),
                owner.equals(Budget.ANONYMOUS)
                        ? List.of()
                        : List.of(new Header(KEY, Unpooled.wrappedBuffer(owner.getBytes(UTF_8)))));
    }

    static String read(List<Header> headers) {
        for (Header header : headers) {
            ByteBuf value = header.value();
            if (value != null && header.key().equals(KEY)) {
                // Interned, because thousands of entries have the same few users.
                return value.toString(UTF_8).intern();
            }
        }
        return Budget.ANONYMOUS;
    }
}
