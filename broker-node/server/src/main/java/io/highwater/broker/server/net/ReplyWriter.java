package io.highwater.broker.server.net;

import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.protocol.wire.BufferRecords;
import io.highwater.broker.server.api.Reply;
import io.highwater.broker.server.metrics.NetworkMetrics;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.epoll.EpollChannelOption;

/// Writes the replies of one connection to its channel.
///
/// Thread-safety: none; owned by the event loop of the channel.
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports failures through the channel pipeline
final class ReplyWriter {
    /// The channel's overhead for each queued reply part, in bytes.
    private static final int PART_BYTES = 300;

    private final NetworkMetrics metrics;
    private boolean hasUnflushedReply;
    private boolean hasUnflushedSlice;

    /// Memory of the replies written since the channel was last seen empty, in bytes.
    private long bytesInMemory;

    ReplyWriter(NetworkMetrics metrics) {
        this.metrics = metrics;
    }

    /// Writes a reply without flushing, taking ownership of its parts.
    void write(ChannelHandlerContext context, Reply reply) {
        bytesInMemory = unsentBytes(context)
                + reply.bytesInMemory()
                + (long) PART_BYTES * reply.parts().size();
        for (Object part : reply.parts()) {
            context.write(message(context, part), context.voidPromise());
        }
        // Set last, because a part that crosses the high water mark triggers a flush during the loop.
        hasUnflushedReply = true;
    }

    /// Returns an upper bound of the memory held by replies that are not yet sent.
    long unsentBytes(ChannelHandlerContext context) {
        Channel channel = context.channel();
        if (bytesInMemory > 0
                && channel.bytesBeforeUnwritable() > channel.config().getWriteBufferHighWaterMark()) {
            bytesInMemory = 0;
        }
        return bytesInMemory;
    }

    private Object message(ChannelHandlerContext context, Object part) {
        return switch (part) {
            case ByteBuf buffer -> {
                metrics.sent(buffer.readableBytes());
                yield buffer;
            }
            case BufferRecords(ByteBuf records) -> {
                metrics.sentByCopy(records.readableBytes());
                yield records;
            }
            case FileRecords records
            when context.pipeline().get(FileCopier.class) != null -> {
                metrics.sentByCopy(records.sizeInBytes());
                bytesInMemory += Math.min(records.sizeInBytes(), FileCopier.WATER_MARKS.high());
                yield records;
            }
            case FileRecords records -> {
                hasUnflushedSlice = true;
                metrics.sentZeroCopy(records.sizeInBytes());
                yield FileRegions.of(records);
            }
            default -> throw new IllegalStateException("cannot send a " + part.getClass());
        };
    }

    /// Flushes the written replies. A header, a file slice and the bytes after it need three system calls; with
    /// `TCP_CORK` they leave as one segment and wake the reader once.
    void flush(ChannelHandlerContext context) {
        if (!hasUnflushedReply) {
            // With TLS, even an empty flush allocates a buffer and calls the SSL engine.
            return;
        }
        hasUnflushedReply = false;
        boolean corks = hasUnflushedSlice && context.channel().config().setOption(EpollChannelOption.TCP_CORK, true);
        hasUnflushedSlice = false;
        context.flush();
        if (corks && context.channel().isActive()) {
            context.channel().config().setOption(EpollChannelOption.TCP_CORK, false);
        }
    }
}
