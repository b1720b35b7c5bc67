package io.highwater.broker.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.settings.Settings;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The expected names and values are those that `KafkaDockerWrapper` of Apache Kafka 4.4 writes into its
/// `server.properties`.
class KafkaVariablesTest {
    @Test
    void aVariableIsAKey() {
        assertThat(KafkaVariables.settings(Map.of(
                        "KAFKA_NUM_PARTITIONS", "3",
                        "KAFKA_A__B___C", "d",
                        "KAFKA_LISTENER_NAME_PLAIN___9092_MAX_CONNECTIONS", "7",
                        "KAFKA_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM", "",
                        "CLUSTER_ID", "4L6g3nShT-eMCtK--X86sw",
                        "KAFKA_HEAP_OPTS", "-Xmx1g",
                        "PATH", "/bin")))
                .containsOnly(
                        Map.entry("num.partitions", "3"),
                        Map.entry("a_b-c", "d"),
                        Map.entry("listener.name.plain-9092.max.connections", "7"),
                        Map.entry("ssl.endpoint.identification.algorithm", ""),
                        Map.entry(Settings.CLUSTER_ID.name(), "4L6g3nShT-eMCtK--X86sw"));
    }

    @Test
    void aNodeOfAComposeFileForApacheKafkaStarts() {
        var config = BrokerConfig.of(KafkaVariables.settings(Map.ofEntries(
                Map.entry("KAFKA_NODE_ID", "2"),
                Map.entry("KAFKA_PROCESS_ROLES", "broker,controller"),
                Map.entry(
                        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                        "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT"),
                Map.entry("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093"),
                Map.entry("KAFKA_LISTENERS", "PLAINTEXT://:19092,CONTROLLER://:9093,PLAINTEXT_HOST://:9092"),
                Map.entry("KAFKA_INTER_BROKER_LISTENER_NAME", "PLAINTEXT"),
                Map.entry("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://kafka-2:19092,PLAINTEXT_HOST://localhost:39092"),
                Map.entry("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER"),
                Map.entry("CLUSTER_ID", "4L6g3nShT-eMCtK--X86sw"),
                Map.entry("KAFKA_LOG_DIRS", "/tmp/kraft-combined-logs"),
                Map.entry("KAFKA_PORT_9092_TCP_ADDR", "192.0.2.1"))));

        assertThat(config.get(Settings.NODE_ID)).isEqualTo(2);
        assertThat(config.listeners()).hasSize(2).contains(new Endpoint("PLAINTEXT_HOST", "", 9092));
        assertThat(config.interBrokerListener()).isEqualTo("PLAINTEXT");
        assertThat(config.warnings())
                .containsExactly("port.9092.tcp.addr has no effect: this broker has no such setting");
    }

    @Test
    void whatIsAdvertisedIsBoundUnlessToldOtherwise() {
        var settings = new HashMap<>(
                Map.of("advertised.listeners", "INSIDE://kafka:19092,OUTSIDE://[2001:db8::1]:9092", "listeners", ""));

        KafkaVariables.bindForContainer(settings);

        assertThat(settings).containsEntry("listeners", "INSIDE://:19092,OUTSIDE://:9092");
    }
}
