package io.highwater.broker.server.net;

import io.highwater.broker.log.segment.FileRecords;
import io.highwater.broker.server.api.Reply;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;

/// Replaces `sendfile` on a TLS connection. It reads log file slices in chunks, only as fast as the client receives
/// them, so the write buffer's high water mark bounds the memory of a fetch of any size.
///
/// Thread-safety: none; owned by the event loop of its channel.
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports failures through the channel pipeline
final class FileCopier extends ChannelDuplexHandler {
    /// The write buffer limits. They are lower than without TLS, because the queued data is in memory.
    static final WriteBufferWaterMark WATER_MARKS = new WriteBufferWaterMark(128 * 1024, 256 * 1024);

    /// The chunk size: eight TLS records, which are still in the CPU cache when they are encrypted.
    private static final int PIECE_BYTES = 128 * 1024;

    /// The buffers and slices to write. Empty while the channel is writable.
    private final ArrayDeque<Object> waiting = new ArrayDeque<>();
    /// Bytes of the first waiting slice that are already sent.
    private int sentBytes;
    private boolean isSending;
    private boolean hasFailed;

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        context.channel().config().setWriteBufferWaterMark(WATER_MARKS);
    }

    /// @param promise must be the channel's void promise
    @Override
    public void write(ChannelHandlerContext context, Object part, ChannelPromise promise) {
        waiting.addLast(part);
        if (!isSending) {
            pass(context);
        }
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        if (isSending) {
            return;
        }
        isSending = true;
        try {
            do {
                pass(context);
                context.flush();
            } while (canPass(context));
        } finally {
            isSending = false;
        }
    }

    private boolean canPass(ChannelHandlerContext context) {
        return !hasFailed && !waiting.isEmpty() && context.channel().isWritable();
    }

    private void pass(ChannelHandlerContext context) {
        try {
            while (canPass(context)) {
                context.write(nextPiece(context.alloc()), context.voidPromise());
            }
        } catch (IOException e) {
            hasFailed = true;
            context.fireExceptionCaught(e);
        }
    }

    private ByteBuf nextPiece(ByteBufAllocator allocator) throws IOException {
        if (!(waiting.getFirst() instanceof FileRecords slice)) {
            return (ByteBuf) waiting.removeFirst();
        }
        int size = Math.min(PIECE_BYTES, slice.sizeInBytes() - sentBytes);
        ByteBuf piece = allocator.directBuffer(size);
        try {
            if (piece.writeBytes(slice.channel(), slice.position() + sentBytes, size) < 0) {
                throw new EOFException("the log was cut while %s was sent".formatted(slice));
            }
        } catch (IOException e) {
            piece.release();
            throw e;
        }
        sentBytes += piece.readableBytes();
        if (sentBytes == slice.sizeInBytes()) {
            waiting.removeFirst();
            slice.release();
            sentBytes = 0;
        }
        return piece;
    }

    /// Resumes in a separate task, because this event fires from within a write or an encryption.
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            context.executor().execute(() -> {
                flush(context);
                context.fireChannelWritabilityChanged();
            });
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        new Reply(List.copyOf(waiting)).release();
        waiting.clear();
    }
}
