package io.highwater.broker.server;

import io.highwater.broker.core.controller.cluster.BrokerReadiness;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.log.store.SystemDisk;
import io.highwater.broker.server.api.Dispatcher;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.config.Endpoint;
import io.highwater.broker.server.gauges.GroupGauges;
import io.highwater.broker.server.gauges.KafkaGauges;
import io.highwater.broker.server.gauges.NodeGauges;
import io.highwater.broker.server.gauges.ReplicationGauges;
import io.highwater.broker.server.metrics.IdleTime;
import io.highwater.broker.server.metrics.JvmMetrics;
import io.highwater.broker.server.metrics.MBeans;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.metrics.NetworkMetrics;
import io.highwater.broker.server.metrics.StatusPage;
import io.highwater.broker.server.net.BindFault;
import io.highwater.broker.server.net.PageCachePrefetcher;
import io.highwater.broker.server.net.PeerConnections;
import io.highwater.broker.server.net.SocketServer;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.controller.Registration;
import io.highwater.broker.server.runtime.quorum.Quorum;
import io.highwater.broker.server.runtime.shard.BackgroundThreads;
import io.highwater.broker.server.runtime.shard.EventLoops;
import io.highwater.broker.server.runtime.storage.LogManager;
import io.highwater.broker.server.store.ObjectStore;
import io.highwater.broker.server.wiring.NodeSecurity;
import io.highwater.broker.server.wiring.StoreSettings;
import io.highwater.broker.settings.Settings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An embedded broker. Several can run in one JVM: they share no state, and [#close] releases all resources.
///
/// ```java
/// try (var broker = Broker.start(BrokerConfig.of(Map.of("listeners", "PLAINTEXT://127.0.0.1:0", "log.dirs", dir)))) {
///     properties.put("bootstrap.servers", broker.bootstrapServers());
/// }
/// ```
public final class Broker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Broker.class);
    private static final String ANY_HOST_IS_CALLED = "localhost";

    private final BrokerConfig config;
    private final Disk disk;
    /// The started components, newest first, which is the order of closing.
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    private final MetricRegistry registry = new MetricRegistry();
    private final long startNs = System.nanoTime();
    private List<Endpoint> bound = List.of();
    private List<Endpoint> advertised = List.of();
    private String clusterId = "";
    private String role = "";
    private @Nullable StatusPage statusPage;

    private final CompletableFuture<String> failure = new CompletableFuture<>();

    private Broker(BrokerConfig config, Disk disk) {
        this.config = config;
        this.disk = disk;
    }

    /// Starts a broker and returns when it is ready for clients.
    ///
    /// @throws RuntimeException if startup fails; the message gives cause and remedy, and nothing keeps running
    public static Broker start(BrokerConfig config) {
        return start(config, new SystemDisk());
    }

    /// Starts a broker for fault injection tests: `interceptor` wraps the dispatcher of every new connection.
    public static Broker start(BrokerConfig config, UnaryOperator<Dispatcher> interceptor) {
        return start(config, new SystemDisk(), interceptor);
    }

    /// Starts a broker on the given disk, which may inject faults.
    static Broker start(BrokerConfig config, Disk disk) {
        return start(config, disk, UnaryOperator.identity());
    }

    private static Broker start(BrokerConfig config, Disk disk, UnaryOperator<Dispatcher> interceptor) {
        var broker = new Broker(config, disk);
        try {
            broker.open(interceptor);
            return broker;
        } catch (RuntimeException | Error e) {
            broker.close();
            throw e;
        }
    }

    /// Returns the advertised client addresses, as a comma-separated list of `host:port`.
    public String bootstrapServers() {
        return advertised.stream()
                .map(endpoint -> endpoint.host() + ":" + endpoint.port())
                .collect(Collectors.joining(","));
    }

    /// Returns the bound endpoints of all listeners, including the controller's.
    public List<Endpoint> listeners() {
        return bound;
    }

    /// Returns the cluster id, which is random unless it was configured.
    public String clusterId() {
        return clusterId;
    }

    /// Returns a one-line description of the node's role, the voters and the quorum leader at startup.
    public String role() {
        return role;
    }

    /// Returns the port of the metrics and health endpoints; empty if they are not served.
    public OptionalInt httpPort() {
        return statusPage == null ? OptionalInt.empty() : OptionalInt.of(statusPage.port());
    }

    /// Returns a stage that completes with the reason when the node shuts itself down because its metadata
    /// directory or all log directories failed. It never completes otherwise.
    public CompletionStage<String> failure() {
        return failure.minimalCompletionStage();
    }

    /// Exposes the metrics as Apache Kafka's MBeans until the node is closed. Only one node per JVM can do so.
    public synchronized void showMBeans() {
        keep(MBeans.show(registry, startNs));
    }

    /// Shuts down gracefully: sends pending responses, then flushes and closes the logs.
    @Override
    public synchronized void close() {
        while (!started.isEmpty()) {
            try {
                started.pop().close();
            } catch (Exception e) {
                LOG.atError().setCause(e).log("a part of the broker did not close well");
            }
        }
    }

    private void open(UnaryOperator<Dispatcher> interceptor) {
        config.warnings().forEach(warning -> LOG.warn("{}", warning));
        NodeSecurity security = keep(new NodeSecurity(config, disk));
        security.register(registry);
        EventLoops loops = keep(new EventLoops(config.shards()));
        BackgroundThreads background = keep(new BackgroundThreads(Math.max(
                config.get(Settings.BACKGROUND_THREADS),
                config.get(Settings.RECOVERY_THREADS) * config.logDirs().size())));
        var peers = keep(new PeerConnections(
                loops, "node-" + config.get(Settings.NODE_ID), maxAnswerBytes(config), security::credentialsFor));
        Optional<ObjectStore> store =
                new StoreSettings(config, System.getenv()).open().map(this::keep);
        var environment =
                new BrokerNode.Environment(loops.shards(), background, disk, peers, new SecureRandom(), store);
        BrokerNode node = keep(BrokerNode.open(config, environment, registry, security));
        clusterId = node.storage().directories().clusterId();
        var listeners = keep(new SocketServer(
                config,
                loops,
                () -> new PageCachePrefetcher(interceptor.apply(node.dispatcher()), background),
                new NetworkMetrics(registry),
                node.connectionRates(),
                node.parts().limits(),
                () -> node.live(Settings.MAX_CONNECTIONS),
                () -> node.live(Settings.MAX_CONNECTIONS_PER_IP)));
        bind(listeners, security);
        node.start(addresses(config.listeners()), addresses(controllers()), listeners::open);
        role = node.describeQuorum();
        node.compact();
        // Closed before the listeners, so that other nodes take over leadership while this one still serves.
        AutoCloseable farewell = node::leave;
        keep(farewell);
        registry.kafka(new KafkaGauges(node.parts())::read);
        registry.kafka(new IdleTime(loops::threadIds, startNs)::read);
        registry.families(new GroupGauges(node.parts(), peers)::read);
        registry.families(JvmMetrics::read);
        showStatus(node.parts(), node.storage(), listeners, node.quorum());
        node.ended().thenAccept(this::giveUp);
    }

    /// Returns the limit for peer responses: a full replica fetch plus the largest batch, which may predate the
    /// limit.
    private static int maxAnswerBytes(BrokerConfig config) {
        long largestBatch = Math.max(config.get(Settings.REQUEST_MAX_BYTES), Settings.REQUEST_MAX_BYTES.defaultValue());
        return (int) Math.min(largestBatch + config.get(Settings.REPLICA_FETCH_RESPONSE_MAX_BYTES), Integer.MAX_VALUE);
    }

    private <T extends AutoCloseable> T keep(T part) {
        started.push(part);
        return part;
    }

    private void bind(SocketServer listeners, NodeSecurity security) {
        var all = new ArrayList<Endpoint>();
        config.listeners()
                .forEach(endpoint -> all.add(listeners.bind(endpoint, security.listenerSecurity(endpoint.listener()))));
        advertised = all.stream().map(this::advertised).toList();
        config.controllerListeners()
                .forEach(endpoint -> all.add(listeners.bind(endpoint, security.listenerSecurity(endpoint.listener()))));
        bound = List.copyOf(all);
    }

    private Endpoint advertised(Endpoint endpoint) {
        Optional<Endpoint> configured = config.advertisedListeners().stream()
                .filter(candidate -> candidate.listener().equals(endpoint.listener()))
                .findFirst();
        if (configured.isPresent()) {
            Endpoint named =
                    configured.get().host().isEmpty() ? configured.get().withHost(hostName()) : configured.get();
            return named.port() == 0 ? named.withPort(endpoint.port()) : named;
        }
        boolean anyHost = endpoint.host().isEmpty()
                || endpoint.host().equals("0.0.0.0")
                || endpoint.host().equals("::");
        return anyHost ? endpoint.withHost(ANY_HOST_IS_CALLED) : endpoint;
    }

    /// Returns the canonical host name, which Apache Kafka advertises when no host is configured.
    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException _) {
            return ANY_HOST_IS_CALLED;
        }
    }

    /// Returns the controller's listeners, or the broker's if the controller has none of its own.
    private List<Endpoint> controllers() {
        return config.controllerListeners().isEmpty() ? config.listeners() : config.controllerListeners();
    }

    private List<Registration.Address> addresses(List<Endpoint> listeners) {
        return bound.stream()
                .filter(endpoint -> listeners.stream()
                        .anyMatch(listener -> listener.listener().equals(endpoint.listener())))
                .map(this::advertised)
                .map(endpoint -> new Registration.Address(
                        endpoint.listener(),
                        endpoint.host(),
                        endpoint.port(),
                        config.listener(endpoint.listener()).protocol().id()))
                .toList();
    }

    /// Closes the node on a new thread, because closing waits for the thread that detected the failure.
    private void giveUp(String reason) {
        LOG.atError().log("the node stops: {}", reason);
        var thread = new Thread(this::close, "give-up");
        thread.setDaemon(true);
        thread.start();
        failure.complete(reason);
    }

    private void showStatus(Node node, LogManager storage, SocketServer listeners, Quorum quorum) {
        int port = config.get(Settings.HTTP_PORT);
        if (port < 0) {
            return;
        }
        var gauges = new NodeGauges(node, storage, listeners);
        gauges.register(registry);
        new ReplicationGauges(node).register(registry);
        Supplier<Optional<String>> health = () -> Stream.concat(quorum.problem().stream(), gauges.problem().stream())
                .reduce((one, other) -> one + "; " + other);
        // Readiness ignores stalls: an object store outage stalls all nodes at once, and they still serve.
        Supplier<Optional<String>> readiness = () -> quorum.problem()
                .or(() -> config.isBroker()
                        ? BrokerReadiness.problem(node.metadata().image(), config.get(Settings.NODE_ID))
                        : Optional.empty());
        var address = new InetSocketAddress(config.get(Settings.HTTP_HOST), port);
        try {
            statusPage = keep(new StatusPage(address, registry, health, readiness));
            statusPage.warnOf(node.metadata().warnings()::describe);
        } catch (IOException e) {
            String problem =
                    "cannot serve metrics on %s:%s: %s; choose another port with highwater.http.port, or -1 for none"
                            .formatted(
                                    config.get(Settings.HTTP_HOST),
                                    port,
                                    BindFault.of(address, e).reason(address, e));
            if (config.written(Settings.HTTP_PORT.name()).isPresent()) {
                throw new UncheckedIOException(problem, e);
            }
            // The default port is optional: another broker on this machine may be using it.
            LOG.warn("{}", problem);
        }
    }
}
