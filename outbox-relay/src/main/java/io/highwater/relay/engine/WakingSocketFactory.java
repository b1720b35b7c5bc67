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

/// Sockets to the database on which a poll for the next message lasts until there is one.
///
/// The connector does not wait for the log: it polls whether something has come, and sleeps after five empty polls.
/// The driver polls by reading with a time-out of a millisecond. Together that costs a percent of a core for each
/// idle source, and rows that come during the sleep wait for its end. With a longer time-out the thread really
/// sleeps, and the first byte wakes it. Should a driver poll differently one day, only that is lost.
///
/// A poll also says that everything before it has been read, which makes it a batch of the {@link WakingQueue}. And
/// polls keep a small distance: the first row after a pause is read at once, and those that follow it closely are
/// read together.
///
/// Made by the driver; named in its property `socketFactory`, and the source in `socketFactoryArg`.
public final class WakingSocketFactory extends SocketFactory {
    private static final int DRIVERS_POLL_MS = 1;

    /// A stop is noticed after so long.
    private static final int MAX_POLL_MS = 500;

    private static final long MAX_POLL_NS = TimeUnit.MILLISECONDS.toNanos(MAX_POLL_MS);

    /// From one wake-up by the log to the next. A row waits no longer than this for the one before it.
    private static final long BETWEEN_WAKE_UPS_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final String source;

    /// @param source the name of the source that is read through its sockets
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

        /// Lets a poll return nothing now and then, whatever comes. A database that is told to stop asks again
        /// and again how far the driver has got, and the driver answers for as long as there is a question.
        /// Only after an empty poll does the connector notice that the database wants to leave, which waits
        /// for just that.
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
