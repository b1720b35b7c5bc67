package io.highwater.broker.benchmarks;

import java.io.EOFException;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;

/// A blocking socket for size-prefixed messages, as in the Kafka protocol.
final class FramedSocket implements AutoCloseable {
    private static final int MAX_FRAME_BYTES = 2 << 20;

    private final SocketChannel channel;
    private final ByteBuffer received = ByteBuffer.allocateDirect(MAX_FRAME_BYTES);

    FramedSocket(SocketChannel channel) throws IOException {
        this.channel = channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
    }

    /// @param frame a size-prefixed message; the buffer can be sent again
    void send(ByteBuffer frame) throws IOException {
        channel.write(frame.rewind());
    }

    /// Returns the next message in a buffer that is valid until the next call.
    ByteBuffer receive() throws IOException {
        return read(read(Integer.BYTES).getInt());
    }

    /// Repeats a request until the deadline, with five in flight like a producer. Returns the number of responses.
    long repeat(ByteBuffer frame, long untilNs, Consumer<ByteBuffer> onAnswer) throws IOException {
        long sent = 0;
        for (; sent < 5; sent++) {
            send(frame);
        }
        for (long answered = 0; answered < sent; answered++) {
            onAnswer.accept(receive());
            if (System.nanoTime() - untilNs < 0) {
                send(frame);
                sent++;
            }
        }
        return sent;
    }

    private ByteBuffer read(int bytes) throws IOException {
        received.clear().limit(bytes);
        while (received.hasRemaining()) {
            if (channel.read(received) < 0) {
                throw new EOFException("the other side has closed the connection");
            }
        }
        return received.flip();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
