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

/// The exclusive right to read, drop and create one replication slot, held as a session-level advisory lock. The slot
/// itself cannot serve as the lock, because it is inactive during a snapshot and between two engines.
///
/// Thread-safety: any thread.
public final class SlotLease implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SlotLease.class);
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(10);

    /// Timeouts that end the session of a frozen or disconnected relay. Before version 14, PostgreSQL detects only
    /// a disconnection.
    private static final String EXPIRE = """
        SELECT set_config(name, wanted, false) FROM pg_settings JOIN (VALUES ('idle_session_timeout', '30s'),
            ('tcp_keepalives_idle', '15'), ('tcp_keepalives_interval', '5'), ('tcp_keepalives_count', '3'))
            AS given (name, wanted) USING (name)\
        """;

    /// The first key of the lock that [#vouchFor] takes ("sent" in ASCII), which the outbox library looks for.
    private static final int VOUCHER = 0x73656e74;

    private final Connection session;
    private final SourceIdentity owner;
    private final Thread renewer;

    private SlotLease(Connection session, SourceIdentity owner) {
        this.session = session;
        this.owner = owner;
        this.renewer =
                Thread.ofPlatform().daemon().name("lease-" + owner.slot()).unstarted(this::keepRenewing);
    }

    /// Acquires the lease without waiting.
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

    /// Returns the lock's session, which is closed with the lease. A statement that succeeds in it ran under the
    /// lease.
    public Connection session() {
        return session;
    }

    /// Returns the identity of the leased database and slot.
    public SourceIdentity owner() {
        return owner;
    }

    /// Tells the outbox's cleanup that every row of the table before the slot's confirmed LSN is sent. A slot alone
    /// does not show that, least of all during a snapshot. The signal is a shared advisory lock, because that
    /// needs no privilege, every role sees it in `pg_locks`, and it ends with the session.
    ///
    /// @param table the table's OID
    public void vouchFor(long table) throws SQLException {
        SourceDatabase.text(session, "SELECT pg_advisory_lock_shared(%s, %s::oid::int)".formatted(VOUCHER, table));
    }

    /// Takes [#vouchFor] back, if necessary by giving up the lease.
    public void stopVouchingFor(long table) {
        try {
            SourceDatabase.text(
                    session, "SELECT pg_advisory_unlock_shared(%s, %s::oid::int)".formatted(VOUCHER, table));
        } catch (SQLException _) {
            close();
        }
    }

    /// Renews the lease, or returns false if it is permanently lost. Blocks for a few seconds at most.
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
