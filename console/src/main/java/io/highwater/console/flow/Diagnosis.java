package io.highwater.console.flow;

import io.highwater.console.saga.Saga;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The root causes of a stalled message flow. A link that only waits for a failed one is not reported: a database
/// outage also stalls a relay source and a consumer, but only the database is listed. Uses no I/O and no clock.
///
/// @param gaps why the diagnosis may be incomplete
/// @param refusing why admission control rejects new requests; not a stall, because it keeps messages flowing
/// @param losses the records that listeners have missed; not a stall, because the listeners continue
public record Diagnosis(List<RootCause> stops, List<String> gaps, List<String> refusing, List<String> losses) {
    /// @param tooLong the age at which a waiting record counts as stalled
    public static Diagnosis of(Observation seen, Duration tooLong) {
        var unseen = seen.sources().entrySet().stream()
                .filter(source -> source.getValue().isStandby())
                .map(source -> "Not known: the source %s. Another relay reads it.".formatted(source.getKey()))
                .sorted();
        return new Diagnosis(
                new DiagnosisRules(seen, tooLong).stops(),
                Stream.concat(seen.gaps().stream(), unseen).toList(),
                seen.processes().values().stream()
                        .flatMap(health -> health.refusing().stream())
                        .toList(),
                seen.processes().values().stream()
                        .flatMap(health -> health.losses().stream())
                        .sorted()
                        .toList());
    }

    public boolean blames(Link link) {
        return stops.stream().anyMatch(stop -> stop.link() == link);
    }

    public boolean blames(Link link, String name) {
        return stops.stream()
                .anyMatch(stop -> stop.link() == link && stop.names().contains(name));
    }

    /// Returns the root causes on a message's path from one service to another.
    public List<RootCause> between(String sender, String receiver) {
        return on(way(sender, receiver));
    }

    /// Returns the root causes on the path of a saga's pending command and of its reply.
    public List<RootCause> ofStep(Saga saga) {
        String participant = saga.awaitedService();
        return participant == null ? List.of() : ofCommand(saga.service(), participant);
    }

    List<RootCause> ofCommand(String sender, String participant) {
        return on(way(sender, participant).or(way(participant, sender)));
    }

    private List<RootCause> on(Predicate<RootCause> way) {
        return stops.stream().filter(way).toList();
    }

    /// Matches the links on a message's path. The sender is not one, because the message is already in its outbox.
    private static Predicate<RootCause> way(String sender, String receiver) {
        var outbox = Topology.outboxOf(sender);
        return stop -> switch (stop.link()) {
            case RELAY, BROKERS -> true;
            case DATABASE -> namesDatabaseOf(sender, stop) || namesDatabaseOf(receiver, stop);
            case SOURCE -> namesDatabaseOf(sender, stop);
            // The relay preserves an outbox's order, so any of its topics can block the others.
            case TOPIC ->
                outbox.stream().flatMap(known -> known.topics().stream()).anyMatch(stop.names()::contains);
            case SERVICE, CONSUMER -> stop.names().contains(receiver);
            case PROVIDER -> false;
        };
    }

    private static boolean namesDatabaseOf(String service, RootCause stop) {
        return Topology.outboxOf(service)
                .filter(outbox -> stop.names().contains(outbox.name()))
                .isPresent();
    }
}
