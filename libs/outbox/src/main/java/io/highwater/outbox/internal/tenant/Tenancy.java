package io.highwater.outbox.internal.tenant;

import io.highwater.outbox.LogText;
import io.highwater.outbox.internal.outage.Failure;
import io.highwater.outbox.schema.SetupException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.util.function.SingletonSupplier;

/// Knows the database of each tenant. It follows the application's list, and sets up a database when its first tenant
/// appears. Without tenants it has one database, no thread and no statement.
///
/// Thread-safety: any thread.
public final class Tenancy implements SmartLifecycle {
    /// For an application without tenants.
    public static final Tenancy NONE = new Tenancy(CurrentTenant.NONE, () -> "", List::of, false);

    /// How long an answer of a database shows that it is up.
    private static final Duration A_MOMENT = Duration.ofMillis(100);

    private static final Duration PERIOD = Duration.ofSeconds(2);

    /// How long the start, or an append for a new tenant, waits for the setup.
    private static final Duration SETUP_PATIENCE = Duration.ofSeconds(15);

    /// How long one tenant's setup delays that of the next. All at once would exhaust a database's connections.
    private static final Duration STEP = Duration.ofMillis(500);

    private static final Pattern ID = Pattern.compile("\\P{Cc}{1,128}");

    private final CurrentTenant current;
    private final Supplier<String> placeOfThread;
    private final Supplier<List<DatabaseSetup>> setups;
    private final boolean usesDatabase;
    private final SharedCall<Set<String>> listing = SharedCall.ofQuery("the list of tenants", this::list);
    private final Map<String, TenantDatabase> byTenant = new ConcurrentHashMap<>();
    private final Map<String, TenantDatabase> byPlace = new ConcurrentHashMap<>();

    /// The search for the database of each listed tenant.
    private final NavigableMap<String, SharedCall<TenantDatabase>> searches = new ConcurrentSkipListMap<>();

    /// The tenants whose server has restarted, or was replaced by a copy. They are served while that is found out.
    private final Set<String> unverified = ConcurrentHashMap.newKeySet();

    private volatile @Nullable Thread thread;

    /// @param placeOfThread queries the [Placement#PLACE] of the current tenant
    /// @param usesDatabase false in a test without PostgreSQL
    public Tenancy(
            CurrentTenant current,
            Supplier<String> placeOfThread,
            Supplier<List<DatabaseSetup>> setups,
            boolean usesDatabase) {
        this.current = current;
        this.placeOfThread = placeOfThread;
        this.setups = SingletonSupplier.of(setups);
        this.usesDatabase = usesDatabase;
        if (!current.hasTenants()) {
            add("", "");
        }
    }

    public CurrentTenant current() {
        return current;
    }

    public boolean hasTenants() {
        return current.hasTenants();
    }

    boolean usesDatabase() {
        return usesDatabase;
    }

    /// Returns the databases that are set up.
    public List<TenantDatabase> databases() {
        return List.copyOf(byPlace.values());
    }

    /// Returns the listed tenants, sorted.
    public List<String> tenants() {
        return hasTenants() ? List.copyOf(searches.keySet()) : List.of("");
    }

    /// Waits for the setup of a new tenant.
    ///
    /// @throws UnknownTenantException if the application does not list the tenant
    /// @throws TransientDataAccessResourceException if its database cannot be set up
    public TenantDatabase databaseOf(String tenant) {
        var known = byTenant.get(tenant);
        return known != null ? known : searchFor(tenant).get(Duration.ZERO, SETUP_PATIENCE);
    }

    /// Returns the current tenant's database like [#databaseOf]. Must be called before the first statement of a change.
    public TenantDatabase awaitDatabase() {
        return databaseOf(current.get());
    }

    /// Checks that the tenant's database is up, so that a thread which serves all tenants does not wait for it.
    ///
    /// @throws UnknownTenantException if the application does not list the tenant
    /// @throws TransientDataAccessResourceException if the database is down, or is not set up
    public void requireReachable(String tenant) {
        var known = byTenant.get(tenant);
        (known != null ? known : searchFor(tenant).get(PERIOD)).requireReachable(A_MOMENT);
    }

    /// @throws UnknownTenantException if the application does not list the tenant
    void requireListed(String tenant) {
        searchFor(tenant);
    }

    /// Whether [#requireReachable] passes.
    public boolean isReachable(String tenant) {
        try {
            requireReachable(tenant);
            return true;
        } catch (UnknownTenantException | TransientDataAccessResourceException _) {
            return false;
        }
    }

    /// Whether the current tenant's database answers now, after a statement has failed.
    public boolean isStillReachable() {
        try {
            Optional.ofNullable(byTenant.get(current.get())).ifPresent(it -> it.requireReachable(Duration.ZERO));
            return true;
        } catch (TransientDataAccessResourceException _) {
            return false;
        }
    }

    /// Runs statements in each database that is up, one after the other, and returns whether that was all of them. A
    /// failure other than an outage is thrown at the end.
    public boolean inEachDatabase(Runnable statements) {
        var isComplete = true;
        RuntimeException failure = null;
        for (var database : databases()) {
            try {
                database.requireReachable(A_MOMENT);
                database.run(statements);
            } catch (RuntimeException e) {
                failure = hasTenants() && Failure.of(e) == Failure.INFRASTRUCTURE ? failure : e;
                isComplete = false;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return isComplete && byTenant.keySet().containsAll(searches.keySet());
    }

    /// Runs `work` as each tenant whose database is up. A failure is thrown at the end.
    public void asEachTenant(Runnable work) {
        current.forEach(tenants().stream().filter(this::isReachable).toList(), _ -> work.run());
    }

    /// Whether a connection with this place leads to the tenant's database. That database may have restarted, and the
    /// tenant may have moved.
    boolean isOwn(String tenant, String place) {
        var database = databaseOf(tenant);
        if (database.place().equals(place)) {
            return true;
        }
        // A search needs a second connection, which all requests would wait for after a restart.
        if (Placement.haveSameTable(database.place(), place)
                && (unverified.contains(tenant) || !byPlace.containsKey(place))) {
            unverified.addAll(database.members());
            return true;
        }
        return searchFor(tenant).get(Duration.ZERO, SETUP_PATIENCE).place().equals(place);
    }

    /// Describes the tenants that cannot be served.
    public List<String> waitingFor() {
        var unset = searches.entrySet().stream()
                .filter(each -> !byTenant.containsKey(each.getKey()) || unverified.contains(each.getKey()))
                .map(each -> each.getValue().waitingFor());
        var down = databases().stream().map(it -> it.ping().waitingFor().map(it::label));
        return Stream.of(Stream.of(listing.waitingFor()), down, unset)
                .flatMap(problems -> problems.flatMap(Optional::stream))
                .toList();
    }

    private SharedCall<TenantDatabase> searchFor(String tenant) {
        var _ = setups.get(); // On another thread, their beans could wait for one that this thread is creating.
        // The first call may have begun before the tenant was added.
        for (int calls = 0; calls < 2 && !searches.containsKey(tenant); calls++) {
            listing.get(Duration.ZERO);
        }
        return Optional.ofNullable(searches.get(tenant)).orElseThrow(() -> new UnknownTenantException(tenant));
    }

    private Set<String> list() {
        var listed = Set.copyOf(current.bean().all());
        for (var tenant : listed) {
            searches.computeIfAbsent(
                    tenant,
                    _ -> SharedCall.ofSetup(
                            "the database of the tenant " + LogText.of(tenant),
                            () -> current.call(tenant, () -> locate(tenant))));
        }
        searches.keySet().retainAll(listed);
        byTenant.keySet().stream().filter(tenant -> !listed.contains(tenant)).forEach(this::remove);
        return listed;
    }

    private TenantDatabase locate(String tenant) {
        if (!ID.matcher(tenant).matches()) {
            throw new SetupException("A tenant's id must have 1 to 128 characters, and no control character.");
        }
        var place = placeOfThread.get();
        var former = byTenant.get(tenant);
        // After a restart, the checks of a start could refuse what a newer instance has stored meanwhile.
        if (!byPlace.containsKey(place) && (former == null || !Placement.haveSameTable(former.place(), place))) {
            setups.get().forEach(DatabaseSetup::run);
            place = placeOfThread.get(); // It names the outbox table, which may be new.
        }
        return add(tenant, place);
    }

    private synchronized TenantDatabase add(String tenant, String place) {
        var database = byPlace.computeIfAbsent(place, _ -> new TenantDatabase(current, tenant, place, this::ping));
        database.members().add(tenant);
        var former = byTenant.put(tenant, database);
        if (former != null && !former.equals(database)) {
            leave(former, tenant);
        }
        unverified.remove(tenant);
        return database;
    }

    private synchronized void remove(String tenant) {
        Optional.ofNullable(byTenant.remove(tenant)).ifPresent(database -> leave(database, tenant));
    }

    private void leave(TenantDatabase database, String tenant) {
        if (database.members().remove(tenant) && database.members().isEmpty()) {
            byPlace.remove(database.place());
        }
    }

    private String ping() {
        var database = byTenant.get(current.get());
        var place = placeOfThread.get();
        if (database != null && !database.place().equals(place)) {
            unverified.addAll(database.members());
        }
        return place;
    }

    private void refresh() {
        listing.await(Duration.ZERO, SETUP_PATIENCE);
        databases().forEach(database -> database.ping().await(A_MOMENT, Duration.ZERO));
        searches.forEach((tenant, search) -> {
            if ((!byTenant.containsKey(tenant) || unverified.contains(tenant))
                    && !Thread.currentThread().isInterrupted()) {
                search.await(A_MOMENT, STEP);
            }
        });
    }

    @Override
    public boolean isAutoStartup() {
        return hasTenants() && usesDatabase;
    }

    /// Waits for the first setups. A tenant whose setup fails is only reported, unless none can be served.
    @Override
    public void start() {
        if (!isAutoStartup()) {
            return;
        }
        var _ = setups.get();
        current.bean();
        var firstRound = new CountDownLatch(1);
        thread = Thread.ofVirtual().name("highwater-tenants").start(() -> follow(firstRound));
        try {
            var _ = firstRound.await(SETUP_PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        for (var search : searches.values()) {
            if (byTenant.isEmpty() && search.failure().orElse(null) instanceof SetupException refusal) {
                stop();
                throw refusal;
            }
        }
    }

    private void follow(CountDownLatch firstRound) {
        try {
            refresh();
            // Waits for the setups that are still running, and begins none.
            searches.values().forEach(search -> search.await(Duration.ofDays(1), SETUP_PATIENCE));
            firstRound.countDown();
            while (true) {
                Thread.sleep(PERIOD);
                refresh();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void stop() {
        Optional.ofNullable(thread).ifPresent(Thread::interrupt);
        thread = null;
    }

    @Override
    public boolean isRunning() {
        return thread != null;
    }

    /// Returns a phase that starts before the web server, the listeners and the pollers.
    @Override
    public int getPhase() {
        return 0;
    }
}
