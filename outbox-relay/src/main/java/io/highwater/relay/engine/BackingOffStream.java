package io.highwater.relay.engine;

import io.debezium.connector.postgresql.connection.Lsn;
import io.debezium.connector.postgresql.connection.ReplicationStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;

/// A replication stream that is polled less often the longer it has been quiet. The driver's manual has a reader sleep
/// after an empty poll, and Debezium's fixed `poll.interval.ms` costs either latency when busy or CPU time when idle.
///
/// Thread-safety: that of the wrapped stream; one thread reads.
final class BackingOffStream implements ReplicationStream {
    private static final Duration LONGEST_SLEEP = Duration.ofMillis(20);

    /// A row waits for at most this fraction of the quiet time before it.
    private static final int QUIET_TIME_DIVISOR = 20;

    private final ReplicationStream stream;
    private long lastMessageNs = System.nanoTime();

    BackingOffStream(ReplicationStream stream) {
        this.stream = stream;
    }

    @Override
    public boolean readPending(ReplicationMessageProcessor processor) throws SQLException, InterruptedException {
        if (stream.readPending(processor)) {
            lastMessageNs = System.nanoTime();
            return true;
        }
        var sleep = Duration.ofNanos(System.nanoTime() - lastMessageNs).dividedBy(QUIET_TIME_DIVISOR);
        Thread.sleep(Math.min(sleep.toMillis(), LONGEST_SLEEP.toMillis()));
        return false;
    }

    @Override
    public void read(ReplicationMessageProcessor processor) throws SQLException, InterruptedException {
        stream.read(processor);
    }

    @Override
    public void flushLsn(Lsn lsn) throws SQLException {
        stream.flushLsn(lsn);
    }

    @Override
    public Lsn lastReceivedLsn() {
        return stream.lastReceivedLsn();
    }

    @Override
    public Lsn startLsn() {
        return stream.startLsn();
    }

    @Override
    public void startKeepAlive(ExecutorService service) {
        stream.startKeepAlive(service);
    }

    @Override
    public void stopKeepAlive() {
        stream.stopKeepAlive();
    }

    @Override
    public void close() throws Exception {
        stream.close();
    }
}
