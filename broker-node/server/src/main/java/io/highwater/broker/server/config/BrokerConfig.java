package io.highwater.broker.server.config;

import io.highwater.broker.settings.Effect;
import io.highwater.broker.settings.Scope;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The validated configuration of one node. Immutable.
///
/// As in Apache Kafka, a key without effect only causes a warning. Likely typos, invalid values and invalid
/// combinations throw an [InvalidConfigurationException] that lists every problem.
public final class BrokerConfig {

    /// The default listener of a node that is meant to be reached from elsewhere.
    static final String EVERY_ADDRESS = "PLAINTEXT://:9092";

    /// Default replication factor of the internal topics, if the cluster has enough nodes.
    private static final int COPIES = 3;

    /// Settings that hold listener names, which Apache Kafka compares in upper case.
    private static final List<Setting<?>> NAMES_OF_LISTENERS =
            List.of(Settings.CONTROLLER_LISTENER_NAMES, Settings.INTER_BROKER_LISTENER_NAME);

    private final Map<String, String> explicit;
    /// Effective values by key: the configured ones, and the defaults derived from them.
    private final Map<String, String> values = new HashMap<>();

    private final List<String> warnings;
    private final List<Endpoint> listeners;
    private final List<Endpoint> controllerListeners;
    private final List<QuorumVoter> voters;
    private final List<Endpoint> bootstrapServers;
    private final List<Endpoint> advertised;
    private final ProtocolMap protocols;

    private BrokerConfig(Map<String, String> written, List<String> problems) {
        this.warnings = new ArrayList<>();
        this.explicit = Map.copyOf(ConfigProviders.resolve(written, System.getenv(), problems, warnings));
        for (String key : explicit.keySet().stream().sorted().toList()) {
            read(key, explicit.getOrDefault(key, "").strip(), problems);
        }
        NAMES_OF_LISTENERS.forEach(
                setting -> values.computeIfPresent(setting.name(), (_, names) -> names.toUpperCase(Locale.ROOT)));
        readFormerNodeId(problems);
        assumeLifeSigns();
        if (!get(Settings.ADVERTISED_LISTENERS).isEmpty()) {
            assume(Settings.LISTENERS, EVERY_ADDRESS);
        }
        Map<Boolean, List<Endpoint>> byUse = endpoints(Settings.LISTENERS, problems).stream()
                .collect(Collectors.partitioningBy(
                        endpoint -> get(Settings.CONTROLLER_LISTENER_NAMES).contains(endpoint.listener())));
        this.listeners = List.copyOf(Objects.requireNonNull(byUse.get(false)));
        this.controllerListeners = List.copyOf(Objects.requireNonNull(byUse.get(true)));
        this.voters = voters(problems);
        this.bootstrapServers = bootstrapServers(problems);
        this.advertised = endpoints(Settings.ADVERTISED_LISTENERS, problems);
        this.protocols =
                new ProtocolMap(get(Settings.SECURITY_PROTOCOL_MAP), get(Settings.CONTROLLER_LISTENER_NAMES), problems);
        if (!isAlone()) {
            assumeCluster();
        }
        checkCombinations(problems);
        checkStoragePlugIn(problems);
    }

    /// Applies the defaults of a cluster, whose internal topics are replicated.
    private void assumeCluster() {
        boolean allServe = isBroker() && isController() && !voters.isEmpty();
        int copies = allServe ? Math.min(COPIES, voters.size()) : COPIES;
        assume(Settings.OFFSETS_REPLICATION_FACTOR, Integer.toString(copies));
        assume(
                Settings.TRANSACTIONS_REPLICATION_FACTOR,
                get(Settings.OFFSETS_REPLICATION_FACTOR).toString());
        assume(
                Settings.SHARE_STATE_REPLICATION_FACTOR,
                get(Settings.OFFSETS_REPLICATION_FACTOR).toString());
    }

    /// Returns the fewest replicas that a new topic gets by default. A controller that is also a broker takes the other
    /// controllers for brokers too, and waits for them: a topic created during the start would keep too few.
    public int leastDefaultReplicas() {
        int controllers = voters.isEmpty() ? bootstrapServers.size() + 1 : voters.size();
        return isBroker() && !values.containsKey(Settings.DEFAULT_REPLICATION_FACTOR.name())
                ? Math.min(Math.min(COPIES, controllers), get(Settings.OFFSETS_REPLICATION_FACTOR))
                : get(Settings.DEFAULT_REPLICATION_FACTOR);
    }

    private void assume(Setting<?> setting, String value) {
        values.putIfAbsent(setting.name(), value);
    }

    /// Parses and validates the properties; absent keys get their defaults.
    public static BrokerConfig of(Map<String, String> properties) {
        var problems = new ArrayList<String>();
        var config = new BrokerConfig(properties, problems);
        if (!problems.isEmpty()) {
            throw new InvalidConfigurationException(problems);
        }
        return config;
    }

    /// Reads a `server.properties` file and applies the overrides.
    ///
    /// @throws IOException if the file cannot be read; the message gives the path, the cause and a remedy
    public static BrokerConfig load(Path file, Map<String, String> overrides) throws IOException {
        var merged = new HashMap<>(PropertiesFile.read(file));
        merged.putAll(overrides);
        return of(merged);
    }

    /// Returns the value of a setting, or its default if it is not configured.
    public <T> T get(Setting<T> setting) {
        return setting.in(values);
    }

    /// Returns the configured or derived value of a key; empty if only the built-in default applies.
    public Optional<String> written(String key) {
        return Optional.ofNullable(explicit.getOrDefault(key, values.get(key)));
    }

    /// Returns all configured and derived values by key, without built-in defaults.
    public Map<String, String> written() {
        return Map.copyOf(values);
    }

    /// Returns the client listeners: all that `controller.listener.names` does not name.
    public List<Endpoint> listeners() {
        return listeners;
    }

    /// Returns the controller's own listeners; empty if it shares those of the broker.
    public List<Endpoint> controllerListeners() {
        return controllerListeners;
    }

    /// Returns the entries of `controller.quorum.voters`.
    public List<QuorumVoter> voters() {
        return voters;
    }

    /// Whether this node has the broker role and serves clients.
    public boolean isBroker() {
        return get(Settings.PROCESS_ROLES).contains("broker");
    }

    /// Whether this node has the controller role, so that it may vote and lead the quorum.
    public boolean isController() {
        return get(Settings.PROCESS_ROLES).contains("controller");
    }

    /// Whether this is a single-node cluster: the node has both roles, and no other node is configured.
    public boolean isAlone() {
        if (!isController() || !isBroker()) {
            return false;
        }
        return voters.isEmpty()
                ? bootstrapServers.isEmpty()
                : voters.size() == 1 && voters.getFirst().id() == get(Settings.NODE_ID);
    }

    /// Returns the entries of `controller.quorum.bootstrap.servers`, without this node.
    public List<Endpoint> bootstrapServers() {
        return bootstrapServers;
    }

    private List<Endpoint> bootstrapServers(List<String> problems) {
        var servers = new ArrayList<Endpoint>();
        for (String text : get(Settings.QUORUM_BOOTSTRAP_SERVERS)) {
            try {
                Endpoint server = Endpoint.parse(text.contains("://") ? text : "CONTROLLER://" + text);
                if (!isOurs(server)) {
                    servers.add(server);
                }
            } catch (IllegalArgumentException e) {
                problems.add("controller.quorum.bootstrap.servers = %s: the value must be host:port".formatted(text));
            }
        }
        return List.copyOf(servers);
    }

    /// Whether the address is this node's own. Kafka's single-node configuration lists the node as bootstrap
    /// server.
    private boolean isOurs(Endpoint server) {
        String host = server.host();
        return Stream.concat(controllerListeners.stream(), listeners.stream())
                .anyMatch(endpoint -> endpoint.port() == server.port()
                        && (host.equals(endpoint.host()) || host.equals("localhost") || host.equals("127.0.0.1")));
    }

    /// Returns the name of the listener for controller requests, by default the inter-broker listener.
    public String controllerListener() {
        List<String> names = get(Settings.CONTROLLER_LISTENER_NAMES);
        return names.isEmpty() ? interBrokerListener() : names.getFirst();
    }

    /// Returns the name of the inter-broker listener.
    public String interBrokerListener() {
        String written = get(Settings.INTER_BROKER_LISTENER_NAME);
        if (!written.isEmpty() || listeners.isEmpty()) {
            return written;
        }
        String first = listeners.getFirst().listener();
        String byProtocol = get(Settings.INTER_BROKER_PROTOCOL);
        return !protocols.of(first).name().equals(byProtocol)
                        && listeners.stream()
                                .anyMatch(endpoint -> endpoint.listener().equals(byProtocol))
                ? byProtocol
                : first;
    }

    /// Returns the security settings of a listener, whether it is this node's or one that this node connects to.
    public ListenerConfig listener(String name) {
        return new ListenerConfig(name, protocols.of(name), values);
    }

    /// Returns the client listeners, followed by the controller listeners.
    public List<Endpoint> allListeners() {
        return Stream.concat(listeners.stream(), controllerListeners.stream()).toList();
    }

    /// Whether the node has ACLs, or a listener with TLS or SASL.
    public boolean isSecured() {
        return !get(Settings.AUTHORIZER).isEmpty()
                || allListeners().stream()
                        .anyMatch(endpoint -> protocols.of(endpoint.listener()) != SecurityProtocol.PLAINTEXT);
    }

    /// Returns the entries of `advertised.listeners`; empty if the bound addresses are advertised.
    public List<Endpoint> advertisedListeners() {
        return advertised;
    }

    /// Returns the log directories, at least one.
    public List<Path> logDirs() {
        List<String> dirs = get(Settings.LOG_DIRS);
        return (dirs.isEmpty() ? get(Settings.LOG_DIR) : dirs)
                .stream().map(Path::of).toList();
    }

    /// Returns the directory of the metadata log, by default the first log directory.
    public Path metadataLogDir() {
        String dir = get(Settings.METADATA_LOG_DIR);
        return dir.isEmpty() ? logDirs().getFirst() : Path.of(dir);
    }

    /// Returns the number of shards, the event loop threads that serve requests.
    public int shards() {
        int asked = get(Settings.SHARDS);
        // Voters on this machine share its cores. With more shards than cores, each hop between shards waits for one.
        long nodesHere =
                voters.stream().filter(voter -> isLoopback(voter.host())).count();
        // Reserve a core for flushes, which use about as much CPU time as the appends.
        int cores = Runtime.getRuntime().availableProcessors() - (groupCommit() ? 1 : 0);
        return asked > 0 ? asked : (int) Math.max(1, cores / Math.max(1, nodesHere));
    }

    private static boolean isLoopback(String host) {
        return host.matches("localhost|127(\\.\\d+){3}|\\[?::1]?");
    }

    /// Returns the short names of the consumer group assignors, the default first; never empty.
    public List<String> consumerAssignors() {
        List<String> known = get(Settings.CONSUMER_ASSIGNORS).stream()
                .flatMap(name -> assignor(name).stream())
                .distinct()
                .toList();
        return known.isEmpty() ? Settings.CONSUMER_ASSIGNORS.defaultValue() : known;
    }

    /// Whether the default `flush.mode` acknowledges writes only after an fsync.
    public boolean groupCommit() {
        return get(Settings.FLUSH_MODE).equals("group-commit");
    }

    /// Returns one message for each configured entry that is ignored or questionable.
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    private void read(String key, String value, List<String> problems) {
        Optional<String> misplaced = Settings.misplaced(key);
        if (misplaced.isPresent()) {
            problems.add("%s: %s".formatted(key, misplaced.get()));
            return;
        }
        Optional<Setting<?>> known = Settings.ofBrokers().find(key).or(() -> Settings.ofOneListener(key));
        if (known.isEmpty()) {
            readForeign(key, value, problems);
            return;
        }
        Setting<?> setting = known.get();
        // Two keys have a real empty value: it disables host name verification, or keeps records forever.
        if (value.isEmpty()
                && !key.endsWith(Settings.SSL_ENDPOINT_IDENTIFICATION.name())
                && !key.equals(Settings.CLEANUP_POLICY.ofBroker().name())) {
            return;
        }
        Optional<String> violation = setting.violation(value);
        String shown = setting.isSensitive() ? "(hidden)" : value;
        if (setting.effect() == Effect.NONE) {
            warnings.add("%s has no effect: %s".formatted(key, setting.because()));
        } else if (setting.scope() == Scope.ONLY_WHILE_RUNNING) {
            problems.add("%s = %s: it is set while the broker runs, by kafka-configs".formatted(key, shown));
        } else if (violation.isPresent()) {
            problems.add(
                    setting.effect() == Effect.UNAVAILABLE
                            ? "%s = %s: %s".formatted(key, shown, setting.because())
                            : "%s = %s: the value must be %s".formatted(key, shown, violation.get()));
        }
        if (violation.isEmpty()) {
            values.put(key, value);
        }
    }

    private void readForeign(String key, String value, List<String> problems) {
        Optional<String> meant =
                Spelling.meant(key, Settings.ofBrokers().names()).filter(_ -> !UnknownConfigs.isOfADistribution(key));
        if (meant.isPresent()) {
            boolean isSecret =
                    Settings.ofBrokers().find(meant.get()).orElseThrow().isSensitive();
            problems.add("%s = %s: no such key; did you mean %s?"
                    .formatted(key, isSecret ? "(hidden)" : value, meant.get()));
        } else if (key.equals("zookeeper.connect") && !explicit.containsKey(Settings.PROCESS_ROLES.name())) {
            problems.add(
                    "zookeeper.connect = %s: this file is for a node with ZooKeeper; set process.roles for one without"
                            .formatted(value));
        } else if (!key.startsWith(Settings.CONFIG_PROVIDERS.name() + ".")) {
            // Without trailing backslashes, the lines of a PEM private key are parsed as keys. Do not log them.
            String shown = key.matches("[A-Za-z0-9+/]{40,}") ? "a line in Base64" : key;
            warnings.add("%s has no effect: %s".formatted(shown, UnknownConfigs.reason(key)));
        }
    }

    /// Falls back to `broker.id` if `node.id` is not set, as Kafka does.
    private void readFormerNodeId(List<String> problems) {
        int former = get(Settings.BROKER_ID);
        if (former < 0) {
            return;
        }
        assume(Settings.NODE_ID, Integer.toString(former));
        if (get(Settings.NODE_ID) != former) {
            problems.add("broker.id = %s: node.id = %s says otherwise; leave broker.id out"
                    .formatted(former, get(Settings.NODE_ID)));
        }
    }

    /// Adjusts the default of the heartbeat interval or session timeout if it does not fit the other's configured
    /// value. The ratio 2:9 is that of Kafka's defaults.
    private void assumeLifeSigns() {
        int heartbeat = get(Settings.BROKER_HEARTBEAT_INTERVAL_MS);
        int session = get(Settings.BROKER_SESSION_TIMEOUT_MS);
        if (heartbeat > session * 2L / 9) {
            assume(Settings.BROKER_SESSION_TIMEOUT_MS, Long.toString(Math.min(Integer.MAX_VALUE, heartbeat * 9L / 2)));
            assume(Settings.BROKER_HEARTBEAT_INTERVAL_MS, Long.toString(session * 2L / 9));
        }
    }

    private List<QuorumVoter> voters(List<String> problems) {
        var found = new ArrayList<QuorumVoter>();
        for (String text : get(Settings.QUORUM_VOTERS)) {
            try {
                QuorumVoter voter = QuorumVoter.parse(text);
                if (found.stream().anyMatch(other -> other.id() == voter.id())) {
                    problems.add("controller.quorum.voters = %s: node %s is named twice".formatted(text, voter.id()));
                }
                found.add(voter);
            } catch (IllegalArgumentException e) {
                problems.add("controller.quorum.voters = %s: the value must be id@host:port".formatted(text));
            }
        }
        return List.copyOf(found);
    }

    private List<Endpoint> endpoints(Setting<List<String>> setting, List<String> problems) {
        var endpoints = new ArrayList<Endpoint>();
        var names = new HashSet<String>();
        for (String text : get(setting)) {
            try {
                Endpoint endpoint = Endpoint.parse(text);
                endpoints.add(endpoint);
                if (!names.add(endpoint.listener())) {
                    problems.add(
                            "%s = %s: the name %s is used twice".formatted(setting.name(), text, endpoint.listener()));
                }
            } catch (IllegalArgumentException e) {
                problems.add("%s = %s: the value must be NAME://host:port with a port from 0 to 65535"
                        .formatted(setting.name(), text));
            }
        }
        return List.copyOf(endpoints);
    }

    private void checkCombinations(List<String> problems) {
        warnOfSuperUsers();
        checkRoles(problems);
        checkReachable(problems);
        if (!isController() && values.containsKey(Settings.MIN_INSYNC_REPLICAS.name())) {
            warnings.add("min.insync.replicas: set it on the controllers too, or new topics with three replicas get 2");
        }
        checkSecurityProtocols(problems);
        checkVoters(problems);
        checkAdvertised(problems);
        checkTimeouts(problems);
        checkConsumerGroups(problems);
        checkHeartbeat(
                Settings.SHARE_HEARTBEAT_INTERVAL_MS.ofBroker(),
                Settings.SHARE_SESSION_TIMEOUT_MS.ofBroker(),
                problems);
        checkRequestMemory(problems);
        warnOfReplicationFactors();
    }

    /// Warns of malformed `super.users`. Apache Kafka also starts with them, and grants them no permissions either.
    private void warnOfSuperUsers() {
        for (String user : get(Settings.SUPER_USERS).split(";", -1)) {
            if (user.strip().matches(".*[,\\s]User:.*")) {
                warnings.add(
                        "super.users: %s is read as one name; separate users with semicolons".formatted(user.strip()));
            } else if (!user.isBlank() && !user.strip().startsWith("User:")) {
                warnings.add("super.users: %s is no user; write User:name".formatted(user.strip()));
            }
        }
    }

    private void checkRoles(List<String> problems) {
        List<String> roles = get(Settings.PROCESS_ROLES);
        if (roles.isEmpty() || !Set.of("broker", "controller").containsAll(roles)) {
            problems.add("process.roles = %s: the value must be broker, controller, or both between commas"
                    .formatted(String.join(",", roles)));
        } else if (isBroker() && listeners.isEmpty() && problems.isEmpty()) {
            problems.add("listeners = %s: at least one listener must be for clients"
                    .formatted(String.join(",", get(Settings.LISTENERS))));
        } else if (!isBroker() && controllerListeners.isEmpty()) {
            problems.add("listeners = %s: a node that is a controller only must have a listener that "
                            .formatted(String.join(",", get(Settings.LISTENERS)))
                    + "controller.listener.names names");
        }
    }

    /// Rejects the default listener for a node whose cluster is on other machines.
    private void checkReachable(List<String> problems) {
        if (!values.containsKey(Settings.LISTENERS.name())) {
            Stream.concat(
                            voters.stream().map(QuorumVoter::host),
                            bootstrapServers.stream().map(Endpoint::host))
                    .filter(host -> !isLoopback(host))
                    .findFirst()
                    .ifPresent(host -> problems.add(
                            "listeners: the default is loopback, but the cluster has a controller at %s; set listeners"
                                    .formatted(host)));
        }
    }

    private void checkSecurityProtocols(List<String> problems) {
        for (Endpoint listener : allListeners()) {
            if (!protocols.has(listener.listener())) {
                problems.add("listeners = %s: listener.security.protocol.map must name a protocol for %s"
                        .formatted(listener, listener.listener()));
            } else if (isSecured() && protocols.of(listener.listener()) == SecurityProtocol.PLAINTEXT) {
                warnings.add("listeners = %s: it is PLAINTEXT, and all of its clients are User:ANONYMOUS"
                        .formatted(listener));
            }
        }
        var wanted = SecurityProtocol.valueOf(get(Settings.INTER_BROKER_PROTOCOL));
        if (isBroker() && wanted != SecurityProtocol.PLAINTEXT && wanted != protocols.of(interBrokerListener())) {
            problems.add("security.inter.broker.protocol = %s: brokers use the listener %s, which has another protocol"
                    .formatted(wanted, interBrokerListener()));
        }
    }

    private void checkVoters(List<String> problems) {
        int nodeId = get(Settings.NODE_ID);
        boolean isNamed = voters.stream().anyMatch(voter -> voter.id() == nodeId);
        String written = String.join(",", get(Settings.QUORUM_VOTERS));
        if (isController() && !voters.isEmpty() && !isNamed) {
            problems.add(
                    ("controller.quorum.voters = %s: this controller, node %s, is not among them; a controller that "
                                    + "is to join later names controller.quorum.bootstrap.servers instead")
                            .formatted(written, nodeId));
        } else if (!isController() && isNamed) {
            problems.add("controller.quorum.voters = %s: node %s votes, so process.roles must have controller"
                    .formatted(written, nodeId));
        } else if (!isController()
                && voters.isEmpty()
                && get(Settings.QUORUM_BOOTSTRAP_SERVERS).isEmpty()) {
            problems.add("controller.quorum.voters: a node that is only a broker must know the voters");
        }
    }

    private void checkAdvertised(List<String> problems) {
        Set<String> names = new HashSet<>(get(Settings.CONTROLLER_LISTENER_NAMES));
        listeners.forEach(listener -> names.add(listener.listener()));
        controllerListeners.forEach(listener -> names.add(listener.listener()));
        for (Endpoint endpoint : advertised) {
            if (!names.contains(endpoint.listener())) {
                problems.add("advertised.listeners = %s: there is no listener of that name".formatted(endpoint));
            }
            if (endpoint.host().equals("0.0.0.0") || endpoint.host().equals("::")) {
                problems.add("advertised.listeners = %s: clients cannot connect to %s; name a host they can reach"
                        .formatted(endpoint, endpoint.host()));
            }
        }
        String interBroker = get(Settings.INTER_BROKER_LISTENER_NAME);
        if (isBroker() && !interBroker.isEmpty() && !names.contains(interBroker)) {
            problems.add("inter.broker.listener.name = %s: there is no listener of that name".formatted(interBroker));
        }
    }

    private void checkTimeouts(List<String> problems) {
        if (get(Settings.BROKER_HEARTBEAT_INTERVAL_MS) >= get(Settings.BROKER_SESSION_TIMEOUT_MS)) {
            problems.add("broker.heartbeat.interval.ms = %s: the value must be less than broker.session.timeout.ms = %s"
                    .formatted(get(Settings.BROKER_HEARTBEAT_INTERVAL_MS), get(Settings.BROKER_SESSION_TIMEOUT_MS)));
        }
        if (get(Settings.GROUP_MIN_SESSION_TIMEOUT_MS) > get(Settings.GROUP_MAX_SESSION_TIMEOUT_MS)) {
            problems.add(
                    "group.min.session.timeout.ms = %s: the value must not exceed group.max.session.timeout.ms = %s"
                            .formatted(
                                    get(Settings.GROUP_MIN_SESSION_TIMEOUT_MS),
                                    get(Settings.GROUP_MAX_SESSION_TIMEOUT_MS)));
        }
    }

    private void checkHeartbeat(Setting<Integer> heartbeat, Setting<Integer> session, List<String> problems) {
        if (get(heartbeat) >= get(session)) {
            problems.add("%s = %s: the value must be less than %s = %s"
                    .formatted(heartbeat.name(), get(heartbeat), session.name(), get(session)));
        }
    }

    private void checkConsumerGroups(List<String> problems) {
        checkHeartbeat(
                Settings.CONSUMER_HEARTBEAT_INTERVAL_MS.ofBroker(),
                Settings.CONSUMER_SESSION_TIMEOUT_MS.ofBroker(),
                problems);
        String policy = get(Settings.CONSUMER_MIGRATION_POLICY);
        if (!policy.matches("(?i)bidirectional|upgrade|downgrade|disabled")) {
            problems.add(
                    "group.consumer.migration.policy = %s: the value must be bidirectional, upgrade, downgrade or disabled"
                            .formatted(policy));
        }
        get(Settings.CONSUMER_ASSIGNORS).stream()
                .filter(name -> assignor(name).isEmpty())
                .forEach(name -> warnings.add(
                        "group.consumer.assignors: %s has no effect; there are uniform and range".formatted(name)));
    }

    private static Optional<String> assignor(String name) {
        return switch (name) {
            case "uniform", "org.apache.kafka.coordinator.group.assignor.UniformAssignor" -> Optional.of("uniform");
            case "range", "org.apache.kafka.coordinator.group.assignor.RangeAssignor" -> Optional.of("range");
            default -> Optional.empty();
        };
    }

    private void checkRequestMemory(List<String> problems) {
        long memory = get(Settings.QUEUED_MAX_REQUEST_BYTES);
        int largest = get(Settings.REQUEST_MAX_BYTES);
        if (memory > 0 && memory < largest) {
            problems.add("queued.max.request.bytes = %s: the value must be at least socket.request.max.bytes = %s"
                    .formatted(memory, largest));
        }
    }

    /// Warns of replication factors above 1 on a single node. They are no error, because other nodes may join.
    private void warnOfReplicationFactors() {
        if (!isAlone()) {
            return;
        }
        for (Setting<Integer> setting : List.of(
                Settings.DEFAULT_REPLICATION_FACTOR,
                Settings.OFFSETS_REPLICATION_FACTOR,
                Settings.TRANSACTIONS_REPLICATION_FACTOR,
                Settings.SHARE_STATE_REPLICATION_FACTOR)) {
            if (get(setting) > 1) {
                warnings.add(
                        "%s = %s: such topics cannot be created before as many brokers are there; this is the only one"
                                .formatted(setting.name(), get(setting)));
            }
        }
    }

    /// Rejects a remote storage plug-in without a configured store: its data must not go to the local default
    /// store.
    private void checkStoragePlugIn(List<String> problems) {
        String key = "remote.log.storage.manager.class.name";
        if (get(Settings.TIERED_STORAGE)
                && written(key).isPresent()
                && get(Settings.S3_BUCKET).isEmpty()
                && get(Settings.REMOTE_DIRECTORY).isEmpty()) {
            problems.add(key
                    + ": this broker loads no plug-ins; set highwater.remote.s3.bucket or highwater.remote.directory");
        }
    }
}
