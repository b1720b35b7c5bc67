package io.highwater.broker.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BrokerConfigTest {
    /// Apache Kafka's default `server.properties`, without its comments.
    private static final String STOCK_FILE = """
        process.roles=broker,controller
        node.id=1
        controller.quorum.bootstrap.servers=localhost:9093
        listeners=PLAINTEXT://:9092,CONTROLLER://:9093
        inter.broker.listener.name=PLAINTEXT
        advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
        controller.listener.names=CONTROLLER
        listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL
        num.network.threads=3
        num.io.threads=8
        socket.send.buffer.bytes=102400
        socket.receive.buffer.bytes=102400
        socket.request.max.bytes=104857600
        log.dirs=/tmp/kraft-combined-logs
        num.partitions=1
        num.recovery.threads.per.data.dir=2
        offsets.topic.replication.factor=1
        share.coordinator.state.topic.replication.factor=1
        share.coordinator.state.topic.min.isr=1
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        log.retention.hours=168
        log.segment.bytes=1073741824
        log.retention.check.interval.ms=300000
        """;

    @Test
    void whateverAFileSaysIsTakenOrRefusedWithItsKey() {
        var keys = Settings.ofBrokers().all().stream()
                .map(io.highwater.broker.settings.Setting::name)
                .toList();
        var values = List.of(
                "",
                " ",
                "-1",
                "0",
                "1",
                "99999999999999999999",
                "1e9",
                "NaN",
                "true",
                "a:b",
                "x://y:z",
                "://",
                ",",
                "1@a:1,1@b:2",
                "ü\u0000",
                "{}",
                "/dev/null");
        var random = new Random(7);
        for (var round = 0; round < 5_000; round++) {
            var file = new HashMap<String, String>();
            for (var count = random.nextInt(1, 6); count > 0; count--) {
                file.put(keys.get(random.nextInt(keys.size())), values.get(random.nextInt(values.size())));
            }
            try {
                BrokerConfig.of(file);
            } catch (InvalidConfigurationException refused) {
                assertThat(refused.getMessage()).as("%s", file).contains(" = ");
            }
        }
    }

    @Test
    void nothingWrittenIsASingleNodeOnItsUsualPort() {
        var config = BrokerConfig.of(Map.of());

        assertThat(config.listeners()).containsExactly(new Endpoint("PLAINTEXT", "localhost", 9092));
        assertThat(config.logDirs()).containsExactly(Path.of("./data/broker"));
        assertThat(config.groupCommit()).isTrue();
        assertThat(config.warnings()).isEmpty();
    }

    @Test
    void theFileThatKafkaShipsStartsANode(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("server.properties"), STOCK_FILE);

        var config = BrokerConfig.load(file, Map.of("node.id", "7"));

        assertThat(config.get(Settings.NODE_ID)).isEqualTo(7);
        assertThat(config.listeners()).containsExactly(new Endpoint("PLAINTEXT", "", 9092));
        assertThat(config.controllerListeners()).containsExactly(new Endpoint("CONTROLLER", "", 9093));
        assertThat(config.isAlone()).isTrue();
    }

    @Test
    void anUnknownKeyStopsTheStartAndNamesTheOneThatWasMeant() {
        assertThatThrownBy(() -> BrokerConfig.of(Map.of("num.partition", "3")))
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining("num.partition = 3")
                .hasMessageContaining("did you mean num.partitions?");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node.id | minus one | a whole number, at least 0",
                "num.partitions | 0 | a whole number, at least 1",
                "auto.create.topics.enable | maybe | true or false",
                "flush.mode | never | one of group-commit, page-cache",
                "highwater.http.port | 70000 | from -1 to 65535",
                "listeners | localhost:9092 | NAME://host:port",
                "listeners | PLAINTEXT://:99999 | NAME://host:port",
                "process.roles | zookeeper | must be broker, controller, or both",
                "controller.quorum.voters | 2@b:1 | node 1, is not among them",
                "controller.quorum.voters | 1@a:1,1@b:1 | node 1 is named twice",
                "advertised.listeners | PLAINTEXT://0.0.0.0:9092 | clients cannot connect",
                "inter.broker.listener.name | INSIDE | no listener of that name"
            })
    void aNonsenseValueIsNamedWithWhatIsAllowed(String key, String value, String allowed) {
        assertThatThrownBy(() -> BrokerConfig.of(Map.of(key, value)))
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining(key)
                .hasMessageContaining(allowed);
    }

    @Test
    void aNodeWithOtherVotersIsNotAlone() {
        var config = BrokerConfig.of(
                Map.of("listeners", "PLAINTEXT://a:1", "controller.quorum.voters", "1@a:1,2@[::1]:2,3@c:3"));

        assertThat(config.isAlone()).isFalse();
        assertThat(config.voters()).contains(new QuorumVoter(2, "::1", 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"::1", "::", "2001:db8::7", "fe80::1%eth0", "::ffff:192.0.2.1"})
    void anIpv6AddressNeedsNoBrackets(String host) {
        for (String address : List.of(host + ":9092", "[" + host + "]:9092")) {
            assertThat(Endpoint.parse("CLIENT://" + address)).isEqualTo(new Endpoint("CLIENT", host, 9092));
            assertThat(QuorumVoter.parse("1@" + address)).isEqualTo(new QuorumVoter(1, host, 9092));
        }
    }

    @Test
    void aClusterWaitsForItsDisksAndReplicates() {
        var voters = Map.of("node.id", "1", "controller.quorum.voters", "1@localhost:9092,2@localhost:9093");

        var config = BrokerConfig.of(voters);

        assertThat(config.groupCommit()).isTrue();
        assertThat(config.leastDefaultReplicas()).isEqualTo(2);
        assertThat(config.get(Settings.OFFSETS_REPLICATION_FACTOR)).isEqualTo(2);
    }

    @Test
    void onlyAnAdvertisedAddressOpensTheDefaultListener() {
        assertThat(BrokerConfig.of(Map.of("advertised.listeners", "PLAINTEXT://north:9092"))
                        .listeners())
                .hasToString("[PLAINTEXT://:9092]");
        assertThatThrownBy(() -> BrokerConfig.of(Map.of("node.id", "1", "controller.quorum.voters", "1@north:9092")))
                .hasMessageContaining("set listeners");
    }

    @ParameterizedTest
    @CsvSource({
        "log.cleaner.enable, false",
        "log.retention.ms, -2",
        "retention.ms, -1",
        "max.connections.per.ip.overrides, 10.0.0.1:0",
        "ssl.engine.factory.class, my.Factory",
        "security.providers, my.Creator",
        "listener.name.OUTSIDE.ssl.client.auth, required",
        "listener.name.outside.allow.everyone.if.no.acl.found, false"
    })
    void whatWouldLoseRecordsOrLetClientsInIfIgnoredIsRefused(String key, String value) {
        assertThatThrownBy(() -> BrokerConfig.of(Map.of(key, value)))
                .isInstanceOf(InvalidConfigurationException.class)
                .hasMessageContaining(key);
    }

    @Test
    void anEmptyCleanupPolicyIsKept() {
        assertThat(BrokerConfig.of(Map.of("log.cleanup.policy", "")).written()).containsEntry("log.cleanup.policy", "");
    }

    @Test
    void everyProblemIsToldAtOnce() {
        assertThatThrownBy(() -> BrokerConfig.of(Map.of("node.id", "x", "num.partitions", "y", "nod.id", "z")))
                .isInstanceOfSatisfying(
                        InvalidConfigurationException.class,
                        failure -> assertThat(failure.problems()).hasSize(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"alter.config.policy.class.name", "create.topic.policy.class.name"})
    void aKeyWhoseAbsenceWouldChangeTheMeaningIsRefused(String key) {
        assertThatThrownBy(() -> BrokerConfig.of(Map.of(key, "anything")))
                .hasMessageContaining(key)
                .hasMessageContaining("not part of this version");
    }

    @Test
    void aKeyThatOnlyTunesWhatWeDoNotHaveIsPassedOver() {
        var config = BrokerConfig.of(Map.of("num.io.threads", "8"));

        assertThat(config.warnings()).singleElement().asString().contains("num.io.threads has no effect");
    }

    @Test
    void anUnknownProtocolIsRefused() {
        assertThatThrownBy(() -> BrokerConfig.of(
                        Map.of("listeners", "SAFE://:9092", "listener.security.protocol.map", "SAFE:TLS")))
                .hasMessageContaining("[PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL]");
    }

    @Test
    void aKeyWithoutEffectNeverStopsTheStart() {
        var config = BrokerConfig.of(Map.of("num.io.threads", "many", "log.preallocate", "true"));

        assertThat(config.warnings()).hasSize(2).last().asString().contains("highwater.shards");
        assertThat(config.written()).containsOnlyKeys("log.preallocate");
    }

    @Test
    void whatAKeyOfAMissingFeatureSaysByDefaultIsTrueHere() {
        var config = BrokerConfig.of(Map.of("security.inter.broker.protocol", "PLAINTEXT"));

        assertThat(config.warnings()).isEmpty();
    }

    @Test
    void aSecretIsNotRepeated() {
        assertThatThrownBy(() -> BrokerConfig.of(Map.of("ssl.key.pasword", "hush")))
                .hasMessageContaining("ssl.key.pasword = (hidden)")
                .hasMessageContaining("did you mean ssl.key.password?");
    }

    @Test
    void aRateThatIsOnlySetWhileBrokersRunIsRefused() {
        assertThatThrownBy(() -> BrokerConfig.of(Map.of("leader.replication.throttled.rate", "1000")))
                .hasMessageContaining("kafka-configs");
    }

    @Test
    void aKeyOfSomebodyElseCostsAWarning() {
        var config = BrokerConfig.of(Map.of("confluent.balancer.enable", "true", "my.plugin", "1"));

        assertThat(config.warnings())
                .containsExactly(
                        "confluent.balancer.enable has no effect: this broker has no such setting",
                        "my.plugin has no effect: this broker has no such setting");
    }
}
