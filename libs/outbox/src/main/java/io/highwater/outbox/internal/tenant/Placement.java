package io.highwater.outbox.internal.tenant;

import io.highwater.outbox.LogText;
import io.highwater.outbox.internal.schema.Publication;
import io.highwater.outbox.internal.schema.Tables;
import io.highwater.outbox.schema.SetupException;
import io.highwater.outbox.tenant.Tenants;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/// Refuses a row that was written where nothing would pick it up, as behind a routing data source. Each insert returns
/// its [#PLACE], so a place that is known costs no statement.
///
/// Thread-safety: any thread.
public final class Placement {
    /// The SQL expression that identifies a connection's outbox table among those of all servers. It has the server's
    /// start time, because a server that was cloned from another has all of its other ids.
    public static final String PLACE = "concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()),"
            + " current_database(), to_regclass('outbox_event')::oid)";

    /// Finds the published outboxes by their columns, because their names are configurable.
    private static final String LOOK = """
        WITH published AS (
          SELECT coalesce(pg_partition_root(t.oid), t.oid) AS outbox
          FROM pg_publication_tables JOIN pg_namespace n ON nspname = schemaname
            JOIN pg_class t ON relnamespace = n.oid AND relname = tablename
          WHERE ARRAY(SELECT attname FROM pg_attribute WHERE attrelid = t.oid) @> '{message_key,causation_id,created_at}')
        SELECT %s AS place, EXISTS (SELECT FROM published WHERE outbox = to_regclass('outbox_event')) AS is_published,
               EXISTS (SELECT FROM published) AS has_any, pg_is_in_recovery() AS is_standby\
        """.formatted(PLACE);

    private final JdbcClient jdbc;
    private final Tables tables;
    private final Tenancy tenancy;
    private final Publication publication;
    private final Set<String> accepted = ConcurrentHashMap.newKeySet();

    /// Looks where the pollers of an application without tenants do.
    private final SharedCall<String> home = SharedCall.ofQuery("the database", this::lookAtHome);

    private volatile String homePlace = "";
    private volatile boolean hasSeenPublished;

    /// Whether a query outside a transaction goes to a standby, which has a start time of its own.
    private volatile boolean readsFromStandby;

    private record Look(String place, boolean isPublished, boolean hasAny, boolean isStandby) {}

    public Placement(DataSource database, Tables tables, Tenancy tenancy, String publication) {
        this.jdbc = JdbcClient.create(database);
        this.tables = tables;
        this.tenancy = tenancy;
        this.publication = new Publication(database, tables, publication);
    }

    /// Looks at the database of an application without tenants now, so that its first write need not.
    public void prepare() {
        home.await(Duration.ZERO, Duration.ofSeconds(2));
    }

    /// Returns false in a test on another database, where no place is checked.
    public boolean isPostgres() {
        return tenancy.usesDatabase();
    }

    /// See [Tenancy#awaitDatabase].
    public void awaitDatabase() {
        if (isPostgres()) {
            tenancy.awaitDatabase();
        }
    }

    /// Checks the place of an outbox row, in the transaction that has inserted it.
    ///
    /// @throws SetupException if the table is in no publication, while another outbox is
    public void requirePublished(String place) {
        requireTenantsOwn(place);
        if (accepted.contains(place)) {
            return;
        }
        var look = look();
        if (!look.isPublished() && !look.hasAny() && !tenancy.hasTenants() && homePlace.isEmpty()) {
            prepare();
        }
        if (!look.isPublished() && (look.hasAny() || (hasSeenPublished && !isHome(place)))) {
            throw new SetupException(
                    "No relay would send this message, because its outbox table is in no publication: run %s, and give the relay a source for it."
                            .formatted(publication.statement()));
        }
        accepted.add(place);
    }

    /// Checks the place of a row that waits for a poller.
    ///
    /// @param what such as `saga`
    /// @throws SetupException if the pollers look elsewhere
    public void requirePolled(String place, String what) {
        requireTenantsOwn(place);
        if (!tenancy.hasTenants() && !isHome(place)) {
            throw new SetupException(("Nothing would pick up this %s, because the data source has routed it to another"
                            + " database or schema than that of a thread without a tenant: declare a bean of %s.")
                    .formatted(what, Tenants.class.getName()));
        }
    }

    private void requireTenantsOwn(String place) {
        var tenant = tenancy.current().get();
        if (tenancy.hasTenants() && !tenancy.isOwn(tenant, place)) {
            throw new SetupException(
                    ("This transaction is not in the database or schema of the tenant %s: set the tenant"
                                    + " before the transaction begins, and route the data source by it.")
                            .formatted(LogText.of(tenant)));
        }
    }

    private boolean isHome(String place) {
        if (tenancy.hasTenants()) {
            return false;
        }
        if (!isKnownHome(place)) {
            prepare();
        }
        // Without an answer, as while this thread has the pool's only connection, the server may have restarted.
        return isKnownHome(place)
                || (home.waitingFor().isPresent() && (homePlace.isEmpty() || haveSameTable(place, homePlace)));
    }

    private boolean isKnownHome(String place) {
        return place.equals(homePlace) || (readsFromStandby && haveSameTable(place, homePlace));
    }

    /// Whether two places differ at most in the server's start time.
    static boolean haveSameTable(String one, String other) {
        return one.substring(one.indexOf(' ') + 1).equals(other.substring(other.indexOf(' ') + 1));
    }

    private String lookAtHome() {
        var look = look();
        if (look.isPublished()) {
            accepted.add(look.place());
        }
        homePlace = look.place();
        readsFromStandby = look.isStandby();
        return look.place();
    }

    private Look look() {
        var look = jdbc.sql(tables.in(LOOK)).query(Look.class).single();
        if (look.isPublished()) {
            hasSeenPublished = true;
        }
        return look;
    }
}
