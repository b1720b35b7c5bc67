package io.highwater.insights.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class SourceTopicTest {
    private static final String EVENTS = "orders_events";
    private static final String CHANGELOG = "order-insights-1-totals-changelog";
    private static final Map<String, String> IDS = Map.of(EVENTS, "a", GenerationLog.TOPIC, "b", CHANGELOG, "c");

    private final Generation released = JsonMapper.shared().readValue("""
        {"number": 1, "partitions": 2, "resized": false, "caughtUp": true, "missedOffsets": 0}
        """, Generation.class);
    private final Generation serving = released.having(IDS);

    @Test
    void aGenerationOfAnEarlierReleaseTakesTheTopicsAsTheyAre() {
        assertThat(serving.topicIds()).isEqualTo(IDS);
        assertThat(serving.merge(released)).isEqualTo(serving);
        assertThat(source(2, 0, IDS).trouble(serving, Optional.empty())).isEmpty();
    }

    @Test
    void fewerPartitionsAreAnotherTopic() {
        assertThat(source(1, 0, IDS).lossAgainst(released)).get().asString().contains("deleted and created again");
    }

    @Test
    void aCopyOfTheClusterHasLostNothingAndIsWatchedFromThenOn() {
        var copy = Map.of(EVENTS, "x", GenerationLog.TOPIC, "y", CHANGELOG, "z");

        assertThat(source(2, 0, copy).trouble(serving, Optional.empty())).isEmpty();
        assertThat(serving.merge(serving.having(copy)).topicIds()).isEqualTo(copy);
    }

    @Test
    void morePartitionsOfAShortenedLogWaitForAnOperator() {
        SourceTopic grown = source(3, 5, IDS);

        assertThat(grown.lossAgainst(serving)).get().asString().contains("The first 15 offsets");
        assertThat(grown.trouble(serving, Optional.empty())).contains("3 partitions instead of 2", "forced");
    }

    @Test
    void aReplacedChangelogIsNamedAndNeedsNoForce() {
        SourceTopic source = source(2, 0, replaced(CHANGELOG));

        assertThat(source.trouble(serving.having(source.topicIds()), Optional.empty()))
                .contains(CHANGELOG, "too low");
        assertThat(source.lossAgainst(serving)).isEmpty();
    }

    @Test
    void aRebuildThatLosesEventsOnItsWayTakesOverOnlyIfItWasForced() {
        SourceTopic shortened = source(2, 5, IDS);

        assertThat(shortened.mayReplace(serving, building(10, true))).isTrue();
        assertThat(shortened.trouble(serving, Optional.of(building(10, false)))).contains("does not take over");
    }

    @Test
    void forceDoesNotCoverALaterDeletionOfTheTopic() {
        assertThat(source(2, 0, replaced(EVENTS)).mayReplace(serving, building(0, true)))
                .isFalse();
    }

    private static Generation building(long missedOffsets, boolean forced) {
        return new Generation(2, 2, false, false, missedOffsets, forced, Map.of()).having(IDS);
    }

    private static Map<String, String> replaced(String topic) {
        var ids = new HashMap<>(IDS);
        ids.put(topic, "new");
        return ids;
    }

    private static SourceTopic source(int partitions, long start, Map<String, String> ids) {
        return new SourceTopic(
                IntStream.range(0, partitions)
                        .boxed()
                        .collect(Collectors.toMap(number -> new TopicPartition(EVENTS, number), _ -> start)),
                ids);
    }
}
