package io.highwater.insights.projection;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.state.HostInfo;

/// A snapshot of the serving and the rebuilding projection, for queries.
///
/// @param trouble why the results may be outdated; otherwise empty
public record ProjectionSnapshot(Optional<Running> serving, Optional<Running> building, String trouble) {
    static final ProjectionSnapshot STARTING = new ProjectionSnapshot(Optional.empty(), Optional.empty(), "");

    /// @param self this instance's address in the metadata of `streams`
    public record Running(Generation generation, KafkaStreams streams, HostInfo self, Progress progress) {}

    public Stream<Running> all() {
        return Stream.concat(serving.stream(), building.stream());
    }

    /// Returns a human-readable summary of the progress and any trouble.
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
