package io.highwater.broker.server.wiring;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.MetadataImage;
import io.highwater.broker.core.controller.image.MetadataRecord;
import io.highwater.broker.core.controller.security.SecurityImage;
import io.highwater.broker.log.store.Disk;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.config.Endpoint;
import io.highwater.broker.server.config.ListenerConfig;
import io.highwater.broker.server.logging.DenialLog;
import io.highwater.broker.server.metrics.MetricRegistry;
import io.highwater.broker.server.metrics.Sample;
import io.highwater.broker.server.net.Credentials;
import io.highwater.broker.server.net.ListenerSecurity;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.quorum.FormattedUsers;
import io.highwater.broker.server.security.Authorizer;
import io.highwater.broker.server.security.sasl.FirstUsers;
import io.highwater.broker.server.security.sasl.Mechanism;
import io.highwater.broker.server.security.sasl.Mechanisms;
import io.highwater.broker.server.security.tls.Tls;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds a node's security from its settings: each listener's requirements, and the node's own credentials. Checks
/// once a second for changed certificates and stale OAuth provider keys.
public final class NodeSecurity implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeSecurity.class);
    private static final long REFRESH_MS = 1_000;

    private final BrokerConfig config;
    private final List<MetadataRecord> firstUsers;
    private final SecurityImage ofNewCluster;
    private final Map<String, Tls> tls = new HashMap<>();
    private final Map<String, ListenerSecurity> listenerSecurities = new HashMap<>();
    private final Credentials forBrokers;
    private final Credentials forControllers;
    private final DenialLog denials;
    private volatile Supplier<MetadataImage> image = () -> MetadataImage.EMPTY;
    private @Nullable ScheduledExecutorService watch;

    /// Loads keys and contacts identity providers. Blocks.
    ///
    /// @throws InvalidConfigurationException if a listener is misconfigured
    public NodeSecurity(BrokerConfig config, Disk disk) {
        this.config = config;
        this.firstUsers = Stream.concat(
                        FormattedUsers.read(disk, config.metadataLogDir()).stream(),
                        FirstUsers.parse(config.get(Settings.FIRST_SCRAM_USERS)).stream())
                .toList();
        this.ofNewCluster = MetadataImage.EMPTY.apply(firstUsers).security();
        for (Endpoint endpoint : config.allListeners()) {
            ListenerConfig listener = config.listener(endpoint.listener());
            listenerSecurities.put(
                    listener.name(),
                    new ListenerSecurity(
                            tls(listener, true),
                            listener.protocol().usesSasl()
                                    ? Optional.of(Mechanisms.of(listener, this::users))
                                    : Optional.empty()));
        }
        this.forBrokers = config.isBroker()
                ? credentials(config.interBrokerListener(), Settings.SASL_INTER_BROKER_MECHANISM)
                : Credentials.NONE;
        this.forControllers = config.get(Settings.CONTROLLER_LISTENER_NAMES).isEmpty()
                ? forBrokers
                : credentials(config.controllerListener(), Settings.SASL_CONTROLLER_MECHANISM);
        this.denials = new DenialLog(config.get(Settings.AUTHORIZER_LOG));
    }

    private Optional<Tls> tls(ListenerConfig listener, boolean accepts) {
        boolean isBetweenNodes = List.of(config.interBrokerListener(), config.controllerListener())
                .contains(listener.name());
        return listener.protocol().usesTls()
                ? Optional.of(tls.computeIfAbsent(listener.name(), _ -> new Tls(listener, accepts, isBetweenNodes)))
                : Optional.empty();
    }

    private Credentials credentials(String name, Setting<String> setting) {
        ListenerConfig listener = config.listener(name);
        return new Credentials(
                tls(listener, false),
                listener.protocol().usesSasl() ? Optional.of(login(listener, setting)) : Optional.empty());
    }

    /// Returns the inter-broker login. A single node resolves it lazily: it needs none until another node joins.
    private Credentials.Login login(ListenerConfig listener, Setting<String> setting) {
        String mechanism = config.get(setting);
        if (config.isAlone()) {
            return new Credentials.Login(
                    mechanism, host -> Mechanisms.provers(listener, mechanism).apply(host));
        }
        if (listenerSecurities.containsKey(listener.name())
                && !listener.get(Settings.SASL_ENABLED_MECHANISMS).contains(mechanism)) {
            throw listener.unusable(
                    "%s = %s is not among sasl.enabled.mechanisms".formatted(setting.name(), mechanism));
        }
        return new Credentials.Login(mechanism, Mechanisms.provers(listener, mechanism));
    }

    /// Returns the users. A new cluster's controllers must log in before the metadata log exists (KAFKA-15513).
    private SecurityImage users() {
        MetadataImage known = image.get();
        return known.features().isEmpty() ? ofNewCluster : known.security();
    }

    public List<MetadataRecord> firstUsers() {
        return firstUsers;
    }

    /// Warns of missing initial users, which only a new cluster creates. Call once the node is in service.
    public void warnOfUsersThatAreNotThere() {
        var known = users().credentials().keySet();
        List<String> missing = ofNewCluster.credentials().keySet().stream()
                .filter(user -> !known.contains(user))
                .map(SecurityImage.ScramUser::name)
                .distinct()
                .toList();
        if (!missing.isEmpty()) {
            LOG.warn(
                    "the cluster does not know {}: highwater.scram.users and --add-scram count only on the controller"
                            + " that founds a cluster; add users with kafka-configs",
                    missing);
        }
    }

    /// Registers the gauge for the expiry times of the listeners' certificates.
    public void register(MetricRegistry registry) {
        registry.gauge(
                "highwater_certificate_expiry_timestamp_seconds",
                "When a certificate in a key store or trust store expires, in seconds since 1970.",
                () -> tls.entrySet().stream()
                        .flatMap(listener -> listener.getValue().certificates().stream()
                                .map(certificate -> expiry(listener.getKey(), certificate)))
                        .toList());
    }

    private static Sample expiry(String listener, X509Certificate certificate) {
        return new Sample(
                String.join(
                        ",",
                        Sample.label("listener", listener),
                        Sample.label(
                                "subject", certificate.getSubjectX500Principal().getName()),
                        Sample.label("serial", certificate.getSerialNumber().toString(16))),
                (double) certificate.getNotAfter().toInstant().getEpochSecond());
    }

    public ListenerSecurity listenerSecurity(String listener) {
        return Objects.requireNonNull(listenerSecurities.get(listener));
    }

    public Credentials credentialsFor(Peer.Role role) {
        return role == Peer.Role.BROKER ? forBrokers : forControllers;
    }

    public Authorizer authorizer(MetadataCache metadata) {
        return new Authorizer(config, metadata::image, denials);
    }

    /// Starts reading credentials and dynamic configs from the metadata.
    @SuppressWarnings("FutureReturnValueIgnored") // the task ends with its executor
    public void follow(MetadataCache metadata) {
        image = metadata::lastKnown;
        // Only TLS and SASL need the thread, which would keep every simulated node with ACLs in memory.
        if (!tls.isEmpty()
                || listenerSecurities.values().stream()
                        .anyMatch(listener -> listener.sasl().isPresent())) {
            refresh();
            watch = Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("certificates").daemon().factory());
            watch.scheduleWithFixedDelay(this::refresh, REFRESH_MS, REFRESH_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void refresh() {
        Map<String, String> dynamic = image.get().config(ConfigResource.broker(config.get(Settings.NODE_ID)));
        tls.values().forEach(listener -> listener.refresh(dynamic));
        listenerSecurities.values().stream()
                .flatMap(listenerSecurity -> listenerSecurity.sasl().stream())
                .forEach(mechanisms -> mechanisms.byName().values().forEach(Mechanism::refresh));
    }

    /// Returns the reason why a listener would reject these dynamic configs, if any. Blocks.
    public Optional<String> problem(Map<String, String> dynamic) {
        return tls.values().stream()
                .flatMap(listener -> listener.problem(dynamic).stream())
                .findFirst();
    }

    @Override
    public void close() {
        if (watch != null) {
            watch.close();
        }
        denials.close();
    }
}
