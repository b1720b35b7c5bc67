package io.highwater.broker.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SettingsTest {
    static Stream<Setting<?>> all() {
        return Stream.of(Settings.ofBrokers(), Settings.ofTopics(), Settings.ofGroups(), Settings.ofClientMetrics())
                .flatMap(table -> table.all().stream());
    }

    @ParameterizedTest
    @MethodSource("all")
    void everyDefaultIsAllowedAndEverySettingExplained(Setting<?> setting) {
        assertThat(setting.defaultIfAny().flatMap(setting::violation)).isEmpty();
        assertThat(setting.sentence()).hasSizeGreaterThan(15).endsWith(".");
        assertThat(setting.because().isEmpty()).isEqualTo(setting.effect() == Effect.FULL);
    }

    @Test
    void aValueIsReadInItsTypeAndTheDefaultWhereThereIsNone() {
        var values = Map.of("node.id", " 7 ", "log.dirs", "/a, /b,");

        assertThat(Settings.NODE_ID.in(values)).isEqualTo(7);
        assertThat(Settings.LOG_DIRS.in(values)).containsExactly("/a", "/b");
        assertThat(Settings.BROKER_RACK.in(values)).isEmpty();
        assertThat(Settings.MIN_CLEANABLE_DIRTY_RATIO.in(values)).isEqualTo(0.5);
    }

    @Test
    void aValueOfAnotherTypeIsNamed() {
        assertThatThrownBy(() -> Settings.NODE_ID.parse("one"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("node.id must be a whole number but is 'one'");
    }

    @Test
    void aTopicsDefaultStandsUnderTheBrokersWeakestKey() {
        assertThat(broker("log.retention.ms").defaultIfAny()).isEmpty();
        assertThat(broker("log.retention.minutes").defaultIfAny()).isEmpty();
        assertThat(broker("log.retention.hours").defaultIfAny()).contains("168");
        assertThat(broker("log.retention.hours").type()).isEqualTo(Type.INT);
        assertThat(broker("log.retention.ms").isReadOnly()).isFalse();
        assertThat(broker("log.retention.hours").isReadOnly()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "log.segment.bytes | 1 | a whole number, at least 1048576",
                "compression.gzip.level | 10 | a whole number from 1 to 9, or -1",
                "flush.mode | never | one of group-commit, page-cache",
                "log.cleanup.policy | drop | a list of some of compact, delete",
                "principal.builder.class | a.B |"
                        + " org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder (this broker loads"
                        + " no plug-ins)",
            })
    void whatIsAllowedIsSaid(String key, String value, String allowed) {
        assertThat(broker(key).violation(value)).contains(allowed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "share.auto.offset.reset | by_duration:PT1H | true",
                "share.auto.offset.reset | by_duration:PT-1H | false",
                "share.auto.offset.reset | soon | false",
            })
    void aGroupStartsWhereItIsTold(String key, String value, boolean isAllowed) {
        var setting = Settings.ofGroups().find(key).orElseThrow();

        assertThat(setting.violation(value).isEmpty()).isEqualTo(isAllowed);
    }

    private static Setting<?> broker(String key) {
        return Settings.ofBrokers().find(key).orElseThrow();
    }
}
