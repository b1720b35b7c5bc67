package io.highwater.broker.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Simulated TCP connections between hosts. Each delivers in order or breaks; there is no order across connections.
/// During a network partition, in one or both directions, data in transit is held back.
///
/// Thread-safety: none.
final class SimulatedNetwork {
    /// The typical latency of a message.
    private static final long HOP_NS = 150_000;
    private static final long RETRANSMIT_NS = 50_000_000;

    private final VirtualTime time;
    private final RandomGenerator random;
    private final Set<Way> cut = new HashSet<>();
    private final List<Connection> open = new ArrayList<>();

    SimulatedNetwork(VirtualTime time, RandomGenerator random) {
        this.time = time;
        this.random = random;
    }

    /// One direction between two hosts, identified by their names.
    private record Way(String from, String to) {}

    /// Receives the events at one end of a connection.
    interface Listener {
        void received(byte[] bytes);

        /// Called when the connection breaks; nothing more will be received.
        void broken();
    }

    /// Drops all traffic in one direction until the network is repaired.
    void cut(String from, String to) {
        cut.add(new Way(from, to));
    }

    /// Drops all traffic between two hosts, in one or both directions, until the network is repaired.
    void cut(String from, String to, boolean bothWays) {
        cut(from, to);
        if (bothWays) {
            cut(to, from);
        }
    }

    void mendAll() {
        cut.clear();
    }

    boolean isCut(String from, String to) {
        return cut.contains(new Way(from, to));
    }

    /// Resets each open connection with the probability `share`.
    void breakSome(double share) {
        List.copyOf(open).forEach(connection -> {
            if (random.nextDouble() < share) {
                connection.reset();
            }
        });
    }

    /// Ends a host's connections: with a reset, or silently, as when its machine fails.
    void vanish(String host, boolean silently) {
        List.copyOf(open).forEach(connection -> {
            if (connection.client.host.equals(host) || connection.server.host.equals(host)) {
                if (silently) {
                    open.remove(connection);
                    connection.closed = true;
                } else {
                    connection.reset();
                }
            }
        });
    }

    /// Opens a connection. The listeners of its ends are set before anything is sent.
    Connection connect(String client, String server) {
        var connection = new Connection(client, server);
        open.add(connection);
        return connection;
    }

    /// A connection's two ends and the data in transit between them.
    final class Connection {
        final End client;
        final End server;
        private boolean closed;

        private Connection(String client, String server) {
            this.client = new End(client, server, this);
            this.server = new End(server, client, this);
        }

        /// Breaks the connection. Each end is notified after its own delay.
        void reset() {
            if (!closed) {
                closed = true;
                open.remove(this);
                client.hearOfTheEnd();
                server.hearOfTheEnd();
            }
        }
    }

    /// One end of a connection, which sends and receives bytes.
    final class End {
        private final String host;
        private final String other;
        private final Connection connection;
        private final ArrayDeque<byte[]> arriving = new ArrayDeque<>();
        /// The receiver, or null until a node accepts this end. Data that arrives earlier is queued.
        private @Nullable Listener listener;
        private boolean delivering;

        private End(String host, String other, Connection connection) {
            this.host = host;
            this.other = other;
            this.connection = connection;
        }

        String host() {
            return host;
        }

        void listen(Listener hears) {
            listener = hears;
            if (!arriving.isEmpty()) {
                deliverSoon(0);
            }
        }

        void send(byte[] bytes) {
            if (!connection.closed) {
                End to = connection.client == this ? connection.server : connection.client;
                to.arriving.addLast(bytes);
                to.deliverSoon(time.jitterNs(HOP_NS));
            }
        }

        void close() {
            connection.reset();
        }

        private void deliverSoon(long delayNs) {
            if (!delivering) {
                delivering = true;
                time.after(delayNs, this::deliver);
            }
        }

        private void deliver() {
            delivering = false;
            if (connection.closed || arriving.isEmpty() || listener == null) {
                return;
            }
            if (isCut(other, host)) {
                deliverSoon(RETRANSMIT_NS);
                return;
            }
            byte[] next = arriving.removeFirst();
            if (!arriving.isEmpty()) {
                deliverSoon(time.jitterNs(HOP_NS / 4 + 1));
            }
            listener.received(next);
        }

        private void hearOfTheEnd() {
            time.after(time.jitterNs(HOP_NS), () -> {
                if (listener != null && !isCut(other, host)) {
                    listener.broken();
                }
            });
        }
    }
}
