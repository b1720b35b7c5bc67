package io.highwater.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.highwater.broker.settings.Effect;
import io.highwater.broker.settings.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogConfigTest {
    @ParameterizedTest
    @CsvSource({
        "flush.messages, 9223372036854775807, PAGE_CACHE",
        "flush.messages, 10000, GROUP_COMMIT",
        "flush.ms, 1000, GROUP_COMMIT"
    })
    void aLimitOnUnflushedRecordsOverridesThePageCache(String key, String value, LogConfig.FlushMode mode) {
        assertThat(LogConfig.of(Map.of("flush.mode", "page-cache", key, value)).flushMode())
                .isEqualTo(mode);
    }

    @Test
    void anyNegativeRetentionBytesMeansNoLimit() {
        var config = LogConfig.of(Map.of("retention.bytes", "-5"));

        assertThat(config.retentionBytes()).isEqualTo(LogConfig.UNLIMITED);
    }

    @Test
    void anIndexHasRoomForItsFewestEntriesHoweverSmallItIsToBe() {
        var config = LogConfig.of(Map.of("segment.index.bytes", "4"));

        assertThat(config.segmentIndexBytes()).isEqualTo(24);
    }

    @Test
    void aValueThatMakesNoSenseIsRefusedByName() {
        assertThatThrownBy(() -> LogConfig.of(Map.of("segment.ms", "0")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("segment.ms must be at least 1");
    }

    /// Topic settings that are read by the controller, the leader or its followers rather than by the log.
    private static final Set<String> OF_REPLICAS = Set.of(
            "errors.deadletterqueue.group.enable",
            "min.insync.replicas",
            "unclean.leader.election.enable",
            "leader.replication.throttled.replicas",
            "follower.replication.throttled.replicas");

    @Test
    void aSettingThatClaimsAnEffectIsReadAndNoOther() {
        var read = new TreeSet<>(OF_REPLICAS);
        for (String codec : List.of("gzip", "lz4", "zstd")) {
            LogConfig.of(new HashMap<>(Map.of("compression.type", codec)) {
                @Override
                public boolean containsKey(Object key) {
                    read.add((String) key);
                    return super.containsKey(key);
                }

                @Override
                public String get(Object key) {
                    read.add((String) key);
                    return super.get(key);
                }
            });
        }

        assertThat(Settings.ofTopics().all())
                .allSatisfy(setting -> assertThat(read.contains(setting.name()))
                        .as(setting.name())
                        .isEqualTo(setting.effect() == Effect.FULL));
    }
}
