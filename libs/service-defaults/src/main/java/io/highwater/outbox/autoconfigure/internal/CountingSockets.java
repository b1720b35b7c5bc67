package io.highwater.outbox.autoconfigure.internal;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import javax.net.SocketFactory;

/// A `socketFactory` for PostgreSQL's driver that counts round trips, which are reads that follow a write. Logins and
/// the pool's connection checks count too, with or without TLS.
///
/// Thread-safety: any thread.
public final class CountingSockets extends SocketFactory {
    /// The counters by name. Static, because the driver creates factories from a class name and one string.
    private static final Map<String, LongAdder> COUNTERS = new ConcurrentHashMap<>();

    private final LongAdder roundTrips;

    /// @param counter the counter's name, passed as the driver's `socketFactoryArg`
    public CountingSockets(String counter) {
        this.roundTrips = roundTrips(counter);
    }

    /// Returns the round trip counter with this name, creating it if needed.
    public static LongAdder roundTrips(String counter) {
        return COUNTERS.computeIfAbsent(counter, _ -> new LongAdder());
    }

    @Override
    public Socket createSocket() {
        return new CountingSocket(roundTrips);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return createSocket(InetAddress.getByName(host), port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return connect(new InetSocketAddress(0), new InetSocketAddress(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) throws IOException {
        return createSocket(InetAddress.getByName(host), port, localHost, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) throws IOException {
        return connect(new InetSocketAddress(localHost, localPort), new InetSocketAddress(host, port));
    }

    private Socket connect(InetSocketAddress local, InetSocketAddress remote) throws IOException {
        var socket = createSocket();
        try {
            socket.bind(local);
            socket.connect(remote);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /// Overrides only the bulk methods, because the driver and TLS read and write whole buffers.
    private static final class CountingSocket extends Socket {
        private final LongAdder roundTrips;
        private volatile boolean asked;

        CountingSocket(LongAdder roundTrips) {
            this.roundTrips = roundTrips;
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int from, int length) throws IOException {
                    asked = true;
                    out.write(bytes, from, length);
                }
            };
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] bytes, int from, int length) throws IOException {
                    if (asked) {
                        asked = false;
                        roundTrips.increment();
                    }
                    return in.read(bytes, from, length);
                }
            };
        }
    }
}
