package io.highwater.relay.lease;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.relay.source.BlockedComponent;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceDatabase;
import io.highwater.relay.source.SourceNotReadyException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The right to read one slot, and to drop and create it: an advisory lock of a session. The slot itself is no
/// lease, because it is free during a snapshot and between two engines.
///
/// Thread-safety: any thread.
public final class SlotLease implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SlotLease.class);
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(10);

    /// Ends the session of a relay that is frozen or cut off. Before version 14, PostgreSQL notices only the
    /// latter.
    private static final String EXPIRE = """
        SELECT set_config(name, wanted, false) FROM pg_settings JOIN (VALUES ('idle_session_timeout', '30s'),
            ('tcp_keepalives_idle', '15'), ('tcp_keepalives_interval', '5'), ('tcp_keepalives_count', '3'))
            AS given (name, wanted) USING (name)\
        """;

    private final Connection session;
    private final SourceIdentity owner;
    private final Thread renewer;

    private SlotLease(Connection session, SourceIdentity owner) {
        this.session = session;
        this.owner = owner;
        this.renewer =
                Thread.ofPlatform().daemon().name("lease-" + owner.slot()).unstarted(this::keepRenewing);
    }

    /// Does not wait for another holder.
    ///
    /// @throws SourceNotReadyException if another relay holds it
    public static SlotLease acquire(Source source) throws SQLException, SourceNotReadyException {
        var key = UUID.nameUUIDFromBytes(("highwater.relay " + source.slot()).getBytes(UTF_8));
        var lock = "SELECT pg_try_advisory_lock(%s)::text".formatted(key.getMostSignificantBits());
        var session = new SourceDatabase(source).connect();
        try {
            SourceDatabase.text(session, EXPIRE);
            if (!Boolean.parseBoolean(SourceDatabase.text(session, lock))) {
                throw new SourceNotReadyException(
                        BlockedComponent.STANDBY, "another relay reads from slot " + source.slot());
            }
            var lease = new SlotLease(session, ownerIn(session, source.slot()));
            lease.renewer.start();
            return lease;
        } catch (SQLException | SourceNotReadyException failed) {
            session.close();
            throw failed;
        }
    }

    private static SourceIdentity ownerIn(Connection session, String slot) throws SQLException {
        return SourceIdentity.parse(SourceDatabase.text(session, """
            SELECT concat_ws(' ', system_identifier, extract(epoch FROM pg_postmaster_start_time()), '%s',
                current_database()) FROM pg_control_system()\
            """.formatted(slot)));
    }

    /// A statement that succeeds here has run under the lease. It is closed with the lease.
    public Connection session() {
        return session;
    }

    /// What the lease is for.
    public SourceIdentity owner() {
        return owner;
    }

    /// False if the lease is lost, which is final. Blocks for a few seconds at most.
    public boolean renew() {
        try {
            SourceDatabase.text(session, "SELECT 1");
            return true;
        } catch (SQLException _) {
            close();
            return false;
        }
    }

    private void keepRenewing() {
        try {
            do {
                Thread.sleep(RENEWAL_INTERVAL);
            } while (renew());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        try {
            session.close();
        } catch (SQLException failed) {
            LOG.debug("the lease of slot {} did not close cleanly", owner.slot(), failed);
        }
        renewer.interrupt();
    }
}
