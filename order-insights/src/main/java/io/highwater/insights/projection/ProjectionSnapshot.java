package io.highwater.insights.projection;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.state.HostInfo;

/// What queries know of the projections at one moment.
///
/// @param trouble why this view may be outdated; else empty
public record ProjectionSnapshot(Optional<Running> serving, Optional<Running> building, String trouble) {
    static final ProjectionSnapshot STARTING = new ProjectionSnapshot(Optional.empty(), Optional.empty(), "");

    /// @param self how this instance is named in the metadata of `streams`
    public record Running(Generation generation, KafkaStreams streams, HostInfo self, Progress progress) {}

    public Stream<Running> all() {
        return Stream.concat(serving.stream(), building.stream());
    }

    /// For people.
    public String summary() {
        var parts = Stream.concat(all().map(running -> running.progress().summary()), Stream.of(trouble))
                .filter(text -> !text.isEmpty())
                .toList();
        return parts.isEmpty() ? "the service is starting" : String.join("; ", parts);
    }

    ProjectionSnapshot with(String trouble) {
        return new ProjectionSnapshot(serving, building, trouble);
    }
}
