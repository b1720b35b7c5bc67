package io.highwater.insights.projection;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.apache.kafka.streams.KafkaStreams;

/// The progress of a generation.
///
/// @param state the state of Kafka Streams on this instance
/// @param offsetsToRestore the number of changelog offsets that this instance has yet to restore
/// @param offsetsBehind the lag behind the source topic's end offsets of a moment ago
/// @param percent the processed percentage of the source topic
/// @param failure the error that stopped Kafka Streams, until it runs again; otherwise empty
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
