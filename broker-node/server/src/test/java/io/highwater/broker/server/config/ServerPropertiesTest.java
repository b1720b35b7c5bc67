package io.highwater.broker.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.settings.Effect;
import io.highwater.broker.settings.Setting;
import io.highwater.broker.settings.Settings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.server.ProcessRole;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import scala.jdk.javaapi.CollectionConverters;

/// Compares how Highwater and Apache Kafka read `server.properties` files of Apache Kafka 2.8 and later.
class ServerPropertiesTest {
    private static final String HERE = " -> here: ";

    /// @param refusal Highwater's error for a file that Apache Kafka accepts; empty if both behave the same
    record File(String title, String refusal, String content) {
        static File of(String block) {
            int end = block.indexOf('\n');
            String[] title = block.substring(0, end).split(HERE);
            return new File(title[0], title.length == 1 ? "" : title[1], block.substring(end));
        }

        @Override
        public String toString() {
            return title;
        }
    }

    static Stream<File> files() throws IOException {
        try (var text =
                Objects.requireNonNull(ServerPropertiesTest.class.getResourceAsStream("/server-properties.txt"))) {
            return Arrays.stream(new String(text.readAllBytes(), StandardCharsets.UTF_8).split("(?m)^=== "))
                    .skip(1)
                    .map(File::of);
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void aFileEndsAsWithApacheKafka(File file, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("values.properties"), "partitions=6\n");
        Files.writeString(folder.resolve("name"), "north");
        Path written = Files.writeString(
                folder.resolve("server.properties"), file.content.replace("@FOLDER@", folder.toString()));

        KafkaConfig kafkas = kafkas(written);
        String refusal = "";
        BrokerConfig ours = null;
        try {
            ours = BrokerConfig.load(written, Map.of());
        } catch (InvalidConfigurationException e) {
            refusal = e.getMessage();
        }

        if (kafkas == null) {
            assertThat(refusal).as("Apache Kafka refuses it").isNotEmpty().doesNotContain("%");
        } else if (!file.refusal.isEmpty()) {
            assertThat(refusal).contains(file.refusal);
        } else {
            assertThat(refusal).as("Apache Kafka starts with it").isEmpty();
            requireSameValues(Objects.requireNonNull(ours), kafkas);
        }
    }

    /// Management tools generate such files.
    @Test
    void aFileWithEveryDefaultOfApacheKafkaStarts() {
        var file = new HashMap<String, String>();
        KafkaConfig.configDef().configKeys().forEach((key, definition) -> {
            if (definition.hasDefault() && definition.defaultValue != null) {
                file.put(key, ConfigDef.convertToString(definition.defaultValue, definition.type));
            }
        });
        file.remove("broker.id");
        file.putAll(Map.of("process.roles", "broker", "node.id", "1", "controller.quorum.voters", "2@localhost:9093"));
        file.put("controller.listener.names", "CONTROLLER");
        file.put("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT");

        assertThat(new KafkaConfig(file, false).nodeId()).isOne();
        assertThat(BrokerConfig.of(file).get(Settings.NODE_ID)).isOne();
    }

    private static @Nullable KafkaConfig kafkas(Path file) throws IOException {
        try {
            return new KafkaConfig(new HashMap<>(PropertiesFile.read(file)), false);
        } catch (ConfigException | IllegalArgumentException e) {
            return null;
        }
    }

    private static void requireSameValues(BrokerConfig ours, KafkaConfig kafkas) {
        assertThat(ours.get(Settings.NODE_ID)).isEqualTo(kafkas.nodeId());
        assertThat(ours.isBroker())
                .isEqualTo(CollectionConverters.asJava(kafkas.processRoles()).contains(ProcessRole.BrokerRole));
        ours.written().forEach((key, value) -> {
            if (!KafkaConfig.configDef().names().contains(key)) {
                return;
            }
            Setting<?> setting = Settings.ofBrokers().find(key).orElseThrow();
            if (setting.effect() == Effect.FULL
                    && !setting.isSensitive()
                    && kafkas.originals().containsKey(key)) {
                String theirs = ConfigDef.convertToString(
                        kafkas.values().get(key),
                        KafkaConfig.configDef().configKeys().get(key).type);
                assertThat(setting.canonical(value)).as(key).isEqualToIgnoringCase(setting.canonical(theirs));
            }
        });
    }
}
