package io.highwater.insights.projection;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.apache.kafka.streams.KafkaStreams;

/// How far a generation is.
///
/// @param state            of Kafka Streams on this instance
/// @param offsetsToRestore what this instance has yet to read of the changelogs
/// @param offsetsBehind    what is not counted yet of the log, as it was a moment ago
/// @param percent          the counted part of the log
/// @param failure          why Kafka Streams stopped, until it runs again; else empty
public record Progress(
        int generation,
        KafkaStreams.State state,
        long offsetsToRestore,
        long offsetsBehind,
        long percent,
        String failure) {
    @JsonProperty
    public String summary() {
        return "generation " + generation + " " + activity();
    }

    private String activity() {
        if (!failure.isEmpty()) {
            return "has failed: " + failure;
        }
        if (offsetsToRestore > 0) {
            return "restores its state, %s offsets to go".formatted(offsetsToRestore);
        }
        if (state != KafkaStreams.State.RUNNING) {
            return "waits for its partitions";
        }
        return offsetsBehind > 0
                ? "has read %s %% of the log, %s offsets to go".formatted(percent, offsetsBehind)
                : "is up to date";
    }
}
