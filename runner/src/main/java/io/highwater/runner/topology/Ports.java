package io.highwater.runner.topology;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The port of each process on this machine's loopback address.
///
/// @param bootstrapServers the address of an external Kafka cluster, or an empty string for the bundled brokers
public record Ports(Map<String, Integer> byName, String bootstrapServers) {
    public static final String POSTGRES = "postgres";
    public static final String REDIS = "redis";
    public static final String BROKER = "broker";
    public static final String CONSOLE = ServiceCatalog.CONSOLE;
    public static final String RELAY = ServiceCatalog.RELAY;

    /// The Kafka Connect worker, which runs only if it has a port.
    public static final String CONNECT = ServiceCatalog.CONNECT;

    /// The default cluster size, which tolerates the loss of one broker.
    public static final int USUAL_BROKERS = 3;

    /// Returns the broker count of a new platform. A project has one broker, as in its Compose file.
    public static int defaultBrokers() {
        return Project.current().isPresent() ? 1 : USUAL_BROKERS;
    }

    /// Returns the default ports plus an offset, overridden by the given ports.
    public static Ports of(int offset, Map<String, Integer> given) {
        return of(offset, given, USUAL_BROKERS);
    }

    /// Like [#of(int, Map)], with a broker count. One is named "broker", and several "broker-1" and so on.
    public static Ports of(int offset, Map<String, Integer> given, int brokers) {
        Map<String, Integer> usual = usual(brokers);
        given.keySet().stream()
                .filter(name -> !usual.containsKey(Instance.named(name).service()))
                .findFirst()
                .ifPresent(name -> {
                    throw new PlatformException("there is no process '%s'; ports can be given for %s"
                            .formatted(name, String.join(", ", usual.keySet())));
                });
        var ports = new LinkedHashMap<String, Integer>();
        usual.forEach((name, port) -> ports.put(name, port + offset));
        ports.putAll(given);
        if (!given.containsKey(CONNECT)) {
            ports.remove(CONNECT);
        }
        return new Ports(ports, "");
    }

    /// Returns a copy with a Connect worker, on its default port plus the offset unless it already has one.
    public Ports withConnect(int offset) {
        if (!ServiceCatalog.current().has(CONNECT)) {
            throw new PlatformException(
                    "--connect needs %s, which %s does not list".formatted(CONNECT, ServiceCatalog.FILE));
        }
        var ports = new LinkedHashMap<>(byName);
        ports.putIfAbsent(CONNECT, SharedSettings.read(System.getenv()).port(CONNECT) + offset);
        return new Ports(ports, bootstrapServers);
    }

    /// Returns a copy without the ports of the named processes.
    public Ports without(Set<String> names) {
        var ports = new LinkedHashMap<>(byName);
        ports.keySet().removeAll(names);
        return new Ports(ports, bootstrapServers);
    }

    /// Returns a copy with the given ports added or replaced.
    public Ports with(Map<String, Integer> given) {
        var ports = new LinkedHashMap<>(byName);
        ports.putAll(given);
        return new Ports(ports, bootstrapServers);
    }

    public boolean hasConnect() {
        return byName.containsKey(CONNECT);
    }

    /// Returns the names of the bundled brokers, ordered by node id.
    public List<String> brokers() {
        return byName.containsKey(BROKER)
                ? List.of(BROKER)
                : IntStream.iterate(1, node -> byName.containsKey(broker(node)), node -> node + 1)
                        .mapToObj(Ports::broker)
                        .toList();
    }

    /// Returns a copy with one more broker, whose ports follow those of the last one.
    public Ports withAnotherBroker() {
        List<String> brokers = brokers();
        var ports = new LinkedHashMap<>(byName);
        String added = broker(brokers.size() + 1);
        ports.put(added, of(brokers.getLast()) + 1);
        ports.put(http(added), of(http(brokers.getLast())) + 1);
        return new Ports(ports, bootstrapServers);
    }

    /// Restores the ports of an earlier run, omitting services that have been removed from the catalog.
    public static Ports remembered(Map<String, Integer> stored) {
        int brokers = Math.max(1, new Ports(stored, "").brokers().size());
        Set<String> known = usual(brokers).keySet();
        var ports = new LinkedHashMap<>(stored);
        ports.keySet().removeIf(name -> !known.contains(Instance.named(name).service()));
        return of(0, ports, brokers);
    }

    static boolean isKnown(String name) {
        return isBroker(name) || usual(1).containsKey(Instance.named(name).service());
    }

    /// Returns whether the name is that of a broker or of its HTTP port.
    public static boolean isBroker(String name) {
        return name.matches(BROKER + "(-\\d+)?(-http)?");
    }

    private static String broker(int node) {
        return BROKER + "-" + node;
    }

    /// Returns the name of a broker's HTTP port, which serves health and metrics.
    public static String http(String broker) {
        return broker + "-http";
    }

    /// Returns a copy that uses an external cluster instead of the bundled brokers, unless `servers` is empty.
    public Ports withBootstrapServers(String servers) {
        return new Ports(byName, servers);
    }

    public boolean isBrokerBundled() {
        return bootstrapServers.isEmpty();
    }

    /// Returns the addresses of the bundled brokers, or of the external cluster.
    public String effectiveBootstrapServers() {
        return isBrokerBundled()
                ? brokers().stream().map(broker -> "localhost:" + of(broker)).collect(Collectors.joining(","))
                : bootstrapServers;
    }

    /// Returns a process's port. An [Instance] without an explicit port gets one derived from its service's.
    public int of(String name) {
        var instance = Instance.named(name);
        Integer port = byName.get(instance.service());
        if (port == null) {
            throw new PlatformException(
                    "there is no process '%s'; processes are %s".formatted(name, String.join(", ", byName.keySet())));
        }
        return byName.getOrDefault(name, instance.usualPort(port));
    }

    /// Returns an error message with a remedy for each required port that is already in use.
    public List<String> taken() {
        var taken = new ArrayList<String>();
        byName.forEach((name, port) -> {
            if (isNeeded(name) && !isFree(port)) {
                taken.add(
                        "port %s, which %s needs, is taken. Stop what listens there, or choose another with --port %s=NUMBER, or move all with --port-offset 1000"
                                .formatted(port, name, name));
            }
        });
        return taken;
    }

    /// Like [#taken], for additional instances, whose ports must also differ from those of the other processes.
    public List<String> takenOf(List<Instance> instances) {
        return instances.stream()
                .map(Instance::name)
                .filter(name ->
                        !isFree(of(name)) || without(Set.of(name)).byName.containsValue(of(name)))
                .map(name ->
                        "port %s, which %s needs, is taken. Stop what listens there, or choose another with --port %s=NUMBER"
                                .formatted(of(name), name, name))
                .toList();
    }

    /// Returns whether the process's port is already bound.
    public boolean isInUse(String name) {
        return !isFree(of(name));
    }

    private boolean isNeeded(String name) {
        return Instance.named(name).isFirst() && (isBrokerBundled() || !isBroker(name));
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException | IllegalArgumentException _) {
            return false;
        }
    }

    private static Map<String, Integer> usual(int brokers) {
        var settings = SharedSettings.read(System.getenv());
        var usual = new LinkedHashMap<String, Integer>();
        List.of(POSTGRES, REDIS).forEach(name -> usual.put(name, settings.port(name)));
        ServiceCatalog.current()
                .services()
                .forEach(service -> usual.put(service.name(), settings.port(service.name())));
        for (int node = 1; node <= brokers; node++) {
            String name = brokers == 1 ? BROKER : broker(node);
            // Brokers without a configured port continue from the last configured one.
            int known = Math.min(node, USUAL_BROKERS);
            String setting = known == 1 ? BROKER : broker(known);
            usual.put(name, settings.port(setting) + node - known);
            usual.put(http(name), settings.port(http(setting)) + node - known);
        }
        return usual;
    }
}
