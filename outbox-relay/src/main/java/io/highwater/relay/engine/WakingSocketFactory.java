package io.highwater.relay.engine;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/// Creates database sockets on which the JDBC driver's poll for a replication message blocks until one arrives.
///
/// The driver polls by reading with a timeout of 1 ms, and the connector sleeps after five empty polls. That costs a
/// percent of a core for each idle source, and delays rows until the sleep ends. These sockets lengthen that timeout,
/// so the first byte wakes the thread. If a later driver polls differently, only this optimization is lost.
///
/// A poll also means that all earlier data has been read, which completes a batch of the [WakingQueue]. Wake-ups are
/// spaced: the first row after a pause is read at once, and rows that follow it closely are read together.
///
/// The driver instantiates the class from its properties `socketFactory` and `socketFactoryArg`.
public final class WakingSocketFactory extends SocketFactory {
    private static final int DRIVERS_POLL_MS = 1;

    /// The longest poll, and so the longest time until a stop is noticed.
    private static final int MAX_POLL_MS = 500;

    private static final long MAX_POLL_NS = TimeUnit.MILLISECONDS.toNanos(MAX_POLL_MS);

    /// The minimum interval between two wake-ups, and so the longest delay that batching adds to a row.
    private static final long BETWEEN_WAKE_UPS_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final String source;

    /// Creates the factory for the source with this name.
    public WakingSocketFactory(String source) {
        this.source = source;
    }

    @Override
    public Socket createSocket() {
        return new WakingSocket();
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return connected(new InetSocketAddress(host, port), null);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return connected(new InetSocketAddress(host, port), new InetSocketAddress(localHost, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return connected(new InetSocketAddress(host, port), null);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        return connected(new InetSocketAddress(host, port), new InetSocketAddress(localHost, localPort));
    }

    private Socket connected(InetSocketAddress server, @Nullable InetSocketAddress local) throws IOException {
        var socket = createSocket();
        socket.bind(local);
        socket.connect(server);
        return socket;
    }

    private final class WakingSocket extends Socket {
        private volatile boolean polling;

        @Override
        public void setSoTimeout(int timeoutMs) throws SocketException {
            polling = timeoutMs == DRIVERS_POLL_MS;
            super.setSoTimeout(polling ? MAX_POLL_MS : timeoutMs);
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new PollingStream(super.getInputStream());
        }

        /// An input stream that forces an empty poll at least every [#MAX_POLL_MS]. A database that is shutting
        /// down sends keep-alive requests continuously, and the driver answers them within one poll. The
        /// connector notices the shutdown only after an empty poll, and the database waits for the connector.
        private final class PollingStream extends FilterInputStream {
            private long lastEmptyPollNs = System.nanoTime();
            private long lastWakeUpNs = lastEmptyPollNs - BETWEEN_WAKE_UPS_NS;

            private PollingStream(InputStream stream) {
                super(stream);
            }

            @Override
            public int read() throws IOException {
                var one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                return polling ? poll(target, offset, length) : in.read(target, offset, length);
            }

            private int poll(byte[] target, int offset, int length) throws IOException {
                var queue = WakingQueue.of(source);
                if (queue != null) {
                    queue.readerPauses();
                }
                if (System.nanoTime() - lastEmptyPollNs > MAX_POLL_NS) {
                    lastEmptyPollNs = System.nanoTime();
                    throw new SocketTimeoutException("poll timed out");
                }
                LockSupport.parkNanos(lastWakeUpNs + BETWEEN_WAKE_UPS_NS - System.nanoTime());
                try {
                    var count = in.read(target, offset, length);
                    lastWakeUpNs = System.nanoTime();
                    if (queue != null) {
                        queue.readerResumes();
                    }
                    return count;
                } catch (SocketTimeoutException nothing) {
                    lastEmptyPollNs = System.nanoTime();
                    throw nothing;
                }
            }
        }
    }
}
