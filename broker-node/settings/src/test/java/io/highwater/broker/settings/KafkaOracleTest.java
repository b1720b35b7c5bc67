package io.highwater.broker.settings;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.server.config.ConfigSynonym;
import org.apache.kafka.server.config.DynamicBrokerConfig;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;
import org.apache.kafka.server.metrics.ClientMetricsConfigs;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares the settings table with Apache Kafka's own definitions.
class KafkaOracleTest {
    private static final String ALONE = "a single node without a configuration file is useful at once";
    private static final String QUICK = "a cluster notices a dead node sooner";

    /// Settings whose type or default differs from Apache Kafka's, with the reason.
    private static final Map<String, String> DIFFERENT = Map.ofEntries(
            entry("node.id", ALONE),
            entry("process.roles", ALONE),
            entry("controller.listener.names", ALONE),
            entry("offsets.topic.replication.factor", ALONE),
            entry("transaction.state.log.replication.factor", ALONE),
            entry("share.coordinator.state.topic.replication.factor", ALONE),
            entry("group.initial.rebalance.delay.ms", ALONE),
            entry("follower.fetch.last.tiered.offset.enable", "a new replica copies only the tail"),
            entry("group.max.size", "clients cannot make a group grow for ever"),
            entry("log.dir", "the folder is beside the program, where data outlives a restart of the machine"),
            entry("listener.security.protocol.map", "its entries are read as a list, and a protocol names itself"),
            entry("broker.heartbeat.interval.ms", QUICK),
            entry("broker.session.timeout.ms", QUICK),
            entry("controller.quorum.election.timeout.ms", QUICK),
            entry("controller.quorum.election.backoff.max.ms", QUICK),
            entry("controller.quorum.fetch.timeout.ms", QUICK),
            entry("replica.fetch.backoff.ms", QUICK),
            entry("listeners", "a node without a login is not open to the network unless it is told to be"),
            entry("socket.send.buffer.bytes", "the system sizes the buffers of each connection"),
            entry("socket.receive.buffer.bytes", "the system sizes the buffers of each connection"));

    /// Broker settings that Apache Kafka defines elsewhere or not at all.
    private static final Set<String> ADDED = Set.of(
            "flush.mode",
            // Defined by Apache Kafka's authorizer.
            "super.users",
            "allow.everyone.if.no.acl.found",
            // Only set dynamically.
            "leader.replication.throttled.rate",
            "follower.replication.throttled.rate",
            "replica.alter.log.dirs.io.max.bytes.per.second");

    record Case(Setting<?> ours, ConfigDef.ConfigKey kafkas) {
        @Override
        public String toString() {
            return kafkas.name;
        }
    }

    static Stream<Case> brokers() {
        return cases(
                Settings.ofBrokers(),
                AbstractKafkaConfig.CONFIG_DEF.configKeys().values());
    }

    static Stream<Case> topics() {
        return cases(Settings.ofTopics(), published(LogConfig.configDefCopy()).values());
    }

    static Stream<Case> groups() {
        return cases(Settings.ofGroups(), published(GroupConfig.CONFIG_DEF).values());
    }

    static Stream<Case> clientMetrics() {
        return cases(
                Settings.ofClientMetrics(),
                ClientMetricsConfigs.configDef().configKeys().values());
    }

    /// Pairs each Apache Kafka key with Highwater's setting, and fails if one is missing.
    private static Stream<Case> cases(SettingTable ours, Collection<ConfigDef.ConfigKey> kafkas) {
        assertThat(ours.names())
                .containsAll(kafkas.stream().map(key -> key.name).toList());
        return kafkas.stream().map(key -> new Case(ours.find(key.name).orElseThrow(), key));
    }

    /// Returns the keys, except the internal ones that Apache Kafka hides from users.
    private static Map<String, ConfigDef.ConfigKey> published(ConfigDef definition) {
        var keys = new TreeMap<>(definition.configKeys());
        keys.values().removeIf(key -> key.internalConfig);
        return keys;
    }

    @ParameterizedTest
    @MethodSource({"brokers", "topics", "groups", "clientMetrics"})
    void typeAndDefaultAreKafkasUnlessThereIsAReason(Case key) {
        String kafkas = key.kafkas.hasDefault()
                ? key.kafkas.type + " " + ConfigDef.convertToString(key.kafkas.defaultValue, key.kafkas.type)
                : "required";
        String ours = key.ours.type() + " " + key.ours.defaultText();

        assertThat(ours.equals(kafkas)).as("%s, Kafka has %s", ours, kafkas).isNotEqualTo(isDifferent(key.ours));
    }

    private static boolean isDifferent(Setting<?> setting) {
        return DIFFERENT.containsKey(setting.name());
    }

    @Test
    void nothingElseHasAKafkaNameButWhatIsListed() {
        var others = new TreeSet<>(Settings.ofBrokers().names());
        others.removeAll(AbstractKafkaConfig.CONFIG_DEF.names());
        others.removeIf(name -> name.startsWith("highwater."));

        assertThat(others).isEqualTo(new TreeSet<>(ADDED));
        assertThat(Settings.ofTopics().names())
                .hasSize(LogConfig.configDefCopy().configKeys().size() + 1)
                .contains("flush.mode");
        assertThat(Settings.ofGroups().names())
                .filteredOn(name -> !name.startsWith("highwater."))
                .hasSize(published(GroupConfig.CONFIG_DEF).size());
    }

    @Test
    void whatKafkaChangesForAllBrokersWhileTheyRunCanBeChangedHere() {
        var dynamic = Settings.ofBrokers().all().stream()
                .filter(setting -> !setting.isReadOnly())
                .map(Setting::name)
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(dynamic).isSubsetOf(withOurs(DynamicBrokerConfig.ALL_DYNAMIC_CONFIGS));
        assertThat(DynamicBrokerConfig.ALL_DYNAMIC_CONFIGS.stream().filter(name -> !dynamic.contains(name)))
                .allMatch(KafkaOracleTest::isOfOneBroker);
    }

    private static Set<String> withOurs(Set<String> names) {
        var all = new TreeSet<>(names);
        all.addAll(ADDED);
        return all;
    }

    /// Returns whether Apache Kafka updates the setting per broker rather than cluster-wide.
    private static boolean isOfOneBroker(String name) {
        return name.startsWith("ssl.")
                || name.startsWith("sasl.")
                || Set.of("listeners", "listener.security.protocol.map", "principal.builder.class", "cordoned.log.dirs")
                        .contains(name);
    }

    @Test
    void brokersGiveTopicsTheirDefaultsUnderKafkasNamesAndInItsOrder() {
        var ours = new TreeMap<String, List<String>>();
        for (Setting<?> setting : Settings.ofTopics().all()) {
            if (!setting.synonyms().isEmpty() && !setting.name().equals("flush.mode")) {
                ours.put(
                        setting.name(),
                        setting.synonyms().stream().map(Synonym::key).toList());
            }
        }
        var kafkas = new TreeMap<String, List<String>>();
        ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS.forEach((name, synonyms) ->
                kafkas.put(name, synonyms.stream().map(ConfigSynonym::name).toList()));

        assertThat(ours).isEqualTo(kafkas);
    }

    private static final List<String> VALUES = List.of(
            "",
            "-3",
            "-2",
            "-1",
            "0",
            "1",
            "2",
            "4",
            "9",
            "10",
            "17",
            "18",
            "22",
            "23",
            "0.5",
            "1.5",
            "1048575",
            "1048576",
            "2147483647",
            "2147483648",
            "9223372036854775807",
            "9223372036854775808",
            " 100 ",
            "+100",
            "1e-1",
            "0.50",
            "0.25f",
            "Infinity",
            "true",
            "FALSE",
            "maybe",
            "delete",
            "compact",
            "compact,delete",
            " compact , delete ",
            "delete,delete",
            "compact,",
            "gzip",
            "uncompressed",
            "producer",
            "none",
            "*",
            "CreateTime",
            "LogAppendTime",
            "0:1,1:2",
            "0:1;1:2");

    @ParameterizedTest
    @MethodSource("topics")
    void valuesOfTopicsAreAcceptedAndRefusedAsInKafka(Case key) {
        for (String value : key.ours.effect() == Effect.UNAVAILABLE ? List.<String>of() : VALUES) {
            assertThat(key.ours.violation(value).isEmpty())
                    .as("%s=%s: %s", key.ours.name(), value, key.ours.violation(value))
                    .isEqualTo(kafkaAccepts(key.ours.name(), value));
        }
    }

    private static boolean kafkaAccepts(String name, String value) {
        var properties = new Properties();
        properties.put(name, value);
        try {
            return LogConfig.configDefCopy().parse(properties).containsKey(name);
        } catch (ConfigException refused) {
            return false;
        }
    }

    @ParameterizedTest
    @MethodSource("topics")
    void numbersAreShownAsInKafka(Case key) {
        for (String value : List.of("+100", " 100 ", "007", "1e-1", "0.50", "0.25f")) {
            if (key.ours.violation(value).isEmpty() && key.ours.type() != Type.LIST) {
                assertThat(key.ours.canonical(value))
                        .isEqualTo(ConfigDef.convertToString(
                                ConfigDef.parseType(key.ours.name(), value, key.kafkas.type), key.kafkas.type));
            }
        }
    }
}
