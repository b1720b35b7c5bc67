package io.highwater.broker.settings;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Exposes every setting as a constant, such as `Settings.NODE_ID`. The constants are defined in the interfaces that
/// this class implements, one for each subject. To add a setting, add a constant there.
///
/// Defaults are Kafka's, except where a single node needs another value to be useful without a configuration file.
public final class Settings
        implements ClusterSettings,
                NetworkSettings,
                LogSettings,
                CompactionSettings,
                ReplicationSettings,
                ProducerSettings,
                GroupSettings,
                ConsumerGroupSettings,
                ShareGroupSettings,
                LaterGroupSettings,
                MetricsSettings,
                TieredStorageSettings,
                SecuritySettings {
    /// The group settings whose range is defined by the broker's configuration.
    public static final List<Bounded> BOUNDED_BY_BROKER =
            Stream.concat(CONSUMER_BOUNDS.stream(), SHARE_BOUNDS.stream()).toList();

    private static final List<Section> SECTIONS = List.of(
            NODE,
            QUORUM,
            BOUND,
            CONNECTIONS,
            DIRECTORIES,
            RETENTION,
            SEGMENTS,
            DURABILITY,
            MESSAGES,
            COMPACTED,
            CLEANER,
            TOPICS,
            REPLICAS,
            THROTTLED,
            RATES,
            PRODUCERS,
            TRANSACTIONS,
            QUOTAS,
            GROUPS,
            CONSUMER_GROUPS,
            CONSUMER_PROTOCOL,
            SHARE_GROUPS,
            SHARE_PROTOCOL,
            DEAD_LETTERS,
            SHARE_TUNING,
            STREAMS_GROUPS,
            STREAMS_PROTOCOL,
            METRICS,
            SUBSCRIPTIONS,
            REMOTE_TOPICS,
            TIERS,
            REMOTE,
            AUTHORIZATION,
            AUTHENTICATION,
            TLS,
            SASL,
            KERBEROS,
            OAUTH);

    private static final SettingTable OF_BROKERS = new SettingTable();
    private static final SettingTable OF_TOPICS = new SettingTable();
    private static final SettingTable OF_GROUPS = new SettingTable();
    private static final SettingTable OF_CLIENT_METRICS = new SettingTable();

    static {
        for (Section section : SECTIONS) {
            for (Setting<?> setting : section.settings()) {
                table(setting.scope()).add(setting);
                addDefaults(setting);
            }
        }
    }

    private Settings() {}

    /// Returns the TLS or SASL setting for a key of one listener, `listener.name.<listener>.…`, or of one of its
    /// mechanisms. Key stores and trust stores are dynamic under such a key.
    public static Optional<Setting<?>> ofOneListener(String key) {
        if (!key.startsWith("listener.name.")) {
            return Optional.empty();
        }
        for (Section section : List.of(AUTHORIZATION, AUTHENTICATION, TLS, SASL, KERBEROS, OAUTH)) {
            for (Setting<?> setting : section.settings()) {
                if (key.endsWith("." + setting.name())) {
                    boolean isStore = setting.name().matches("ssl\\.(key|keystore|truststore)\\..*");
                    return Optional.of(setting.under(key, isStore ? Scope.CLUSTER_WIDE : Scope.READ_ONLY));
                }
            }
        }
        return Optional.empty();
    }

    /// Returns why a broker refuses a key that Apache Kafka would silently ignore. These are the misplaced keys whose
    /// author would wrongly believe that records are kept or that clients are kept out.
    public static Optional<String> misplaced(String key) {
        if (ofOneListener(key).isPresent()) {
            if (Stream.of("authorizer.class.name", "super.users", "allow.everyone.if.no.acl.found")
                    .anyMatch(name -> key.endsWith("." + name))) {
                return Optional.of("it holds for all listeners; set it without the prefix");
            }
            return key.equals(key.toLowerCase(Locale.ROOT))
                    ? Optional.empty()
                    : Optional.of("write the key in lower case");
        }
        return OF_TOPICS
                .find(key)
                .filter(_ -> OF_BROKERS.find(key).isEmpty() && key.matches(".*(retention|cleanup|compaction|flush).*"))
                .flatMap(setting -> setting.synonyms().stream().findFirst())
                .map(synonym -> "it is a topic setting; set the default for all topics with " + synonym.key());
    }

    /// Returns the keys of `server.properties`, including those that provide defaults for topics and groups.
    public static SettingTable ofBrokers() {
        return OF_BROKERS;
    }

    public static SettingTable ofTopics() {
        return OF_TOPICS;
    }

    /// Returns the group-level settings. They apply to the protocols with server-side assignment; classic groups
    /// are configured in the client.
    public static SettingTable ofGroups() {
        return OF_GROUPS;
    }

    /// Returns the settings of client metrics subscriptions (KIP-714).
    public static SettingTable ofClientMetrics() {
        return OF_CLIENT_METRICS;
    }

    /// Returns the sections in documentation order.
    static List<Section> sections() {
        return SECTIONS;
    }

    private static SettingTable table(Scope scope) {
        return switch (scope) {
            case READ_ONLY, CLUSTER_WIDE, ONLY_WHILE_RUNNING -> OF_BROKERS;
            case TOPIC -> OF_TOPICS;
            case GROUP -> OF_GROUPS;
            case CLIENT_METRICS -> OF_CLIENT_METRICS;
        };
    }

    private static void addDefaults(Setting<?> setting) {
        for (Synonym synonym : setting.synonyms()) {
            OF_BROKERS.add(setting.ofAllBrokers(synonym));
        }
    }
}
