package io.highwater.broker.server.api.tenant;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.function.UnaryOperator;

/// Renames the topics in the serialized subscriptions and assignments of a classic group. The coordinator parses them
/// to retain the offsets of subscribed topics, and to convert a group to the consumer protocol.
///
/// ```
/// subscription: version │ topics │ user data │ from version 1: topics with partitions │ the rest
/// assignment:   version │ topics with partitions │ the rest
/// ```
///
/// Before version 5, SyncGroup does not specify the protocol type. Any payload is therefore rewritten as far as it has
/// this format, and the rest is copied. The reverse renaming restores the exact bytes, which the generated codecs would
/// not.
final class ConsumerProtocolRewriter {
    /// The number of copies of a result that are in memory while it is built.
    static final int COPIES = 3;

    private final ByteBuf in;
    private final ByteBuf out;
    private final UnaryOperator<String> rename;

    private ConsumerProtocolRewriter(byte[] bytes, UnaryOperator<String> rename) {
        this.in = Unpooled.wrappedBuffer(bytes);
        this.out = Unpooled.buffer(bytes.length);
        this.rename = rename;
    }

    static byte[] subscription(byte[] bytes, UnaryOperator<String> rename) {
        var rewriter = new ConsumerProtocolRewriter(bytes, rename);
        if (rewriter.copy(Short.BYTES)
                && rewriter.topics(false)
                && rewriter.array(Byte.BYTES)
                && rewriter.in.getShort(0) >= 1) {
            rewriter.topics(true);
        }
        return rewriter.finish();
    }

    static byte[] assignment(byte[] bytes, UnaryOperator<String> rename) {
        var rewriter = new ConsumerProtocolRewriter(bytes, rename);
        if (rewriter.copy(Short.BYTES)) {
            rewriter.topics(true);
        }
        return rewriter.finish();
    }

    // The following methods return false if the input is malformed.

    private boolean topics(boolean withPartitions) {
        if (!copy(Integer.BYTES)) {
            return false;
        }
        for (int left = lastCount(); left > 0; left--) {
            if (!topic() || (withPartitions && !array(Integer.BYTES))) {
                return false;
            }
        }
        return true;
    }

    private boolean topic() {
        int length = in.isReadable(Short.BYTES) ? in.getShort(in.readerIndex()) : -1;
        if (length < 0 || !in.isReadable(Short.BYTES + length)) {
            return false;
        }
        // Topic names are ASCII, and ISO 8859-1 preserves all other bytes.
        String renamed = rename.apply(in.skipBytes(Short.BYTES).readString(length, ISO_8859_1));
        out.writeShort(renamed.length()).writeCharSequence(renamed, ISO_8859_1);
        return true;
    }

    private boolean array(int elementBytes) {
        return copy(Integer.BYTES) && copy((long) Math.max(0, lastCount()) * elementBytes);
    }

    private boolean copy(long bytes) {
        if (bytes > in.readableBytes()) {
            return false;
        }
        out.writeBytes(in, (int) bytes);
        return true;
    }

    private int lastCount() {
        return in.getInt(in.readerIndex() - Integer.BYTES);
    }

    private byte[] finish() {
        return ByteBufUtil.getBytes(out.writeBytes(in));
    }
}
