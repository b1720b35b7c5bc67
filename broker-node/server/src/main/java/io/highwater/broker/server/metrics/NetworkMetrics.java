package io.highwater.broker.server.metrics;

import java.util.concurrent.atomic.LongAdder;

/// Network traffic metrics.
public final class NetworkMetrics {
    private final LongAdder received;
    private final LongAdder sent;
    private final LongAdder sentZeroCopy;
    private final LongAdder fetched;
    private final LongAdder refused;
    private final LongAdder rejected;
    private final LongAdder logins;
    private final LongAdder failedLogins;
    private final LongAdder delayedHandshakes;

    public NetworkMetrics(MetricRegistry registry) {
        received = registry.counter("highwater_network_received_bytes_total", "Bytes that clients sent.");
        sent = registry.counter("highwater_network_sent_bytes_total", "Bytes sent to clients, records included.");
        sentZeroCopy = registry.counter(
                "highwater_fetch_zero_copy_bytes_total",
                "Bytes of records sent from the page cache without passing through this process.");
        fetched = registry.counter("highwater_fetch_bytes_total", "Bytes of records sent to clients.");
        refused = registry.counter(
                "highwater_connections_refused_total", "Connections closed because of what they sent.");
        rejected = registry.counter("highwater_connections_rejected_total", "Connections over a limit.");
        logins = registry.counter("highwater_logins_total", "SASL logins that succeeded, repeated ones included.");
        failedLogins = registry.counter("highwater_logins_failed_total", "SASL logins and TLS handshakes that failed.");
        delayedHandshakes = registry.counter(
                "highwater_handshakes_delayed_total",
                "Steps of TLS handshakes that waited because there were too many.");
    }

    public void handshakeDelayed() {
        delayedHandshakes.increment();
    }

    public void loggedIn() {
        logins.increment();
    }

    public void loginFailed() {
        failedLogins.increment();
    }

    public void received(int bytes) {
        received.add(bytes);
    }

    public void sent(int bytes) {
        sent.add(bytes);
    }

    /// Counts record bytes sent directly from the file to the socket.
    public void sentZeroCopy(int bytes) {
        sent.add(bytes);
        sentZeroCopy.add(bytes);
        fetched.add(bytes);
    }

    /// Counts record bytes that were copied into memory before sending.
    public void sentByCopy(int bytes) {
        sent.add(bytes);
        fetched.add(bytes);
    }

    public void refused() {
        refused.increment();
    }

    public void rejected() {
        rejected.increment();
    }
}
