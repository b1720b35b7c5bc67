package io.highwater.broker.benchmarks;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/// Baseline for the machine's maximum throughput: a connection to a thread of this JVM that only appends requests to a
/// file and serves reads with `sendfile`. There is no protocol, checksum, fsync or replication.
final class BareSocket implements RawRequests.Client {
    private final FramedSocket socket;

    BareSocket(Path file) throws IOException {
        try (var listener =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            socket = new FramedSocket(SocketChannel.open(listener.getLocalAddress()));
            SocketChannel accepted = listener.accept();
            Thread.ofPlatform().daemon().start(() -> serve(accepted, file));
        }
    }

    @Override
    public long produce(int batchBytes, long untilNs) throws IOException {
        var frame = ByteBuffer.allocateDirect(Integer.BYTES + batchBytes).putInt(batchBytes);
        return batchBytes * socket.repeat(frame, untilNs, _ -> {});
    }

    @Override
    public long fetch(int maxBytes, long untilNs) throws IOException {
        var frame = ByteBuffer.allocateDirect(2 * Integer.BYTES)
                .putInt(Integer.BYTES)
                .putInt(maxBytes);
        long bytes = 0;
        while (System.nanoTime() - untilNs < 0) {
            socket.send(frame);
            bytes += socket.receive().remaining();
        }
        return bytes;
    }

    /// Treats a request of one integer as a read of that many bytes, and appends any other request to the file.
    private static void serve(SocketChannel channel, Path path) {
        var size = ByteBuffer.allocateDirect(Integer.BYTES);
        try (var client = new FramedSocket(channel);
                var file = FileChannel.open(path, CREATE, READ, WRITE, DELETE_ON_CLOSE)) {
            for (long position = 0; ; ) {
                ByteBuffer request = client.receive();
                int wanted = request.remaining() == Integer.BYTES ? request.getInt() : 0;
                if (wanted == 0) {
                    file.write(request);
                } else if (position + wanted > file.size()) {
                    position = 0;
                }
                client.send(size.putInt(0, wanted));
                for (long end = position + wanted; position < end; ) {
                    position += file.transferTo(position, end - position, channel);
                }
            }
        } catch (EOFException _) {
            // The client has closed the connection.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
