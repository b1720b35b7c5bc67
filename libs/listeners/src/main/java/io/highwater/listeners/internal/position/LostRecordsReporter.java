package io.highwater.listeners.internal.position;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs each [Loss], counts it in `highwater.consumer.lost.offsets`, and lists it in the health details for a day.
///
/// Thread-safety: any thread.
public final class LostRecordsReporter {
    public static final String REMEDY =
            "Have the sender repeat its messages. The relay's action resnapshot repeats those that"
                    + " an outbox still keeps, and the inbox skips those that were already handled";

    private static final Logger LOG = LoggerFactory.getLogger(LostRecordsReporter.class);
    private static final Duration SHOWN_FOR = Duration.ofDays(1);
    private static final int MAX_SHOWN = 100;

    private final MeterRegistry meters;
    private final InstantSource clock;
    private final SequencedMap<String, Instant> recent = new LinkedHashMap<>();

    public LostRecordsReporter(MeterRegistry meters, InstantSource clock) {
        this.meters = meters;
        this.clock = clock;
    }

    /// Returns a description of each recent loss, the oldest first.
    public synchronized List<String> recent() {
        recent.values().removeIf(clock.instant().minus(SHOWN_FOR)::isAfter);
        return List.copyOf(recent.keySet());
    }

    synchronized void report(Loss loss) {
        // Until the new position is committed, each rebalance detects the same loss again.
        if (recent().contains(loss.describe())) {
            return;
        }
        recent.put(loss.describe(), clock.instant());
        if (recent.size() > MAX_SHOWN) {
            recent.pollFirstEntry();
        }
        var group = loss.reset().place().group();
        var partition = loss.reset().place().partition();
        var cause = loss.cause().name().toLowerCase(Locale.ROOT);
        meters.counter("highwater.consumer.lost.offsets", "group", group, "topic", partition.topic(), "cause", cause)
                .increment((double) (loss.lastOffset() - loss.firstOffset() + 1));
        LOG.atError()
                .addKeyValue("group", group)
                .addKeyValue("topic", partition.topic())
                .addKeyValue("partition", partition.partition())
                .addKeyValue("firstOffset", loss.firstOffset())
                .addKeyValue("lastOffset", loss.lastOffset())
                .log("{}. {}", loss.describe(), REMEDY);
    }
}
