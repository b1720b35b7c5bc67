package io.highwater.console.page.attention;

import io.highwater.console.access.Operator;
import io.highwater.console.deadletter.DeadLetters;
import io.highwater.console.flow.Observer;
import io.highwater.console.kafka.Brokers;
import io.highwater.console.kafka.group.Groups;
import io.highwater.console.reading.Readings;
import io.highwater.console.saga.SagaLists;
import io.highwater.console.service.RelayClient;
import io.highwater.console.settings.ConsoleSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/// Collects the [Findings], and caches their count for the navigation of all pages.
///
/// Thread-safety: any thread.
@Component
final class FindingsCollector {
    private static final int QUARANTINED_ROWS = 3;

    private final SagaLists sagas;
    private final List<FindingSource> sources;
    private final RelayClient relay;
    private final DeadLetters letters;
    private final Groups groups;
    private final Brokers brokers;
    private final Observer observer;
    private final Readings readings;
    private final Duration tooLong;
    private volatile Tally last = new Tally(0, Instant.EPOCH);

    private record Tally(long count, Instant at) {}

    FindingsCollector(
            SagaLists sagas,
            List<FindingSource> sources,
            RelayClient relay,
            DeadLetters letters,
            Groups groups,
            Brokers brokers,
            Observer observer,
            Readings readings,
            ConsoleSettings settings) {
        this.sagas = sagas;
        this.sources = sources;
        this.relay = relay;
        this.letters = letters;
        this.groups = groups;
        this.brokers = brokers;
        this.observer = observer;
        this.readings = readings;
        this.tooLong = settings.attentionAfter();
    }

    Findings take(Operator operator) {
        // All reads are started before the observation, which waits for its own.
        var stuck = sagas.stuck(operator, tooLong);
        var further = sources.stream().map(source -> source.find(operator)).toList();
        var quarantine = readings.latest(() -> relay.quarantine(operator, QUARANTINED_ROWS), "oldest quarantined rows");
        var waiting = readings.latest(letters::all, "dead letters");
        var lagging = readings.latest(() -> groups.lagging(tooLong), "lagging groups");
        var cluster = readings.latest(brokers::describe, "replication");
        var seen = observer.observe(operator);
        var findings = new Findings(
                stuck,
                further,
                quarantine,
                waiting,
                lagging,
                cluster,
                ServiceWait.allIn(seen),
                observer.diagnose(seen));
        last = new Tally(findings.count(), Instant.now());
        return findings;
    }

    /// Returns the cached count without any remote call, or empty if it is older than the given age.
    Optional<Long> countWithin(Duration age) {
        return Optional.of(last)
                .filter(tally -> tally.at.plus(age).isAfter(Instant.now()))
                .map(Tally::count);
    }
}
