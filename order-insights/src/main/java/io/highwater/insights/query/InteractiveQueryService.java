package io.highwater.insights.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.insights.projection.Generation;
import io.highwater.insights.projection.ProjectionSnapshot;
import io.highwater.insights.projection.ProjectionSupervisor;
import io.highwater.insights.projection.UnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsMetadata;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.springframework.stereotype.Component;

/// Runs a query against the state stores of all instances. It fails unless every relevant partition responds.
/// Thread-safe.
@Component
public final class InteractiveQueryService {
    /// How long a query is retried, to outlast a short rebalance or the switch to a new generation.
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final PeerClient peers = new PeerClient();
    private final ProjectionSupervisor supervisor;

    InteractiveQueryService(ProjectionSupervisor supervisor) {
        this.supervisor = supervisor;
    }

    /// @throws UnavailableException if a partition is still unavailable after [#TIMEOUT]
    public QueryResult ask(InsightsQuery query, Optional<String> authorization) throws InterruptedException {
        Instant deadline = Instant.now().plus(TIMEOUT);
        while (true) {
            try {
                return gather(supervisor.view(), query, authorization);
            } catch (UnavailableException e) {
                if (Instant.now().isAfter(deadline)) {
                    throw e;
                }
                Thread.sleep(PAUSE);
            }
        }
    }

    /// Queries the local stores; returns empty unless all requested partitions are readable on this instance.
    public Optional<PartialResult> askHere(PartialResultRequest request) {
        try {
            return supervisor
                    .view()
                    .all()
                    .filter(running -> running.generation().number() == request.generation())
                    .findFirst()
                    .filter(running -> !request.standby() || standbysOf(running).containsAll(request.partitions()))
                    .map(running -> request.partitions().stream()
                            .map(number -> request.question()
                                    .askOf(new LocalPartition(running.streams(), number, request.standby())))
                            .reduce(PartialResult.NONE, PartialResult::plus));
        } catch (InvalidStateStoreException | IllegalStateException _) {
            return Optional.empty();
        }
    }

    /// Queries the active replicas, and then the standby replicas of the partitions that are still missing.
    private QueryResult gather(ProjectionSnapshot view, InsightsQuery query, Optional<String> authorization)
            throws InterruptedException {
        ProjectionSnapshot.Running serving = view.serving().orElseThrow(() -> new UnavailableException(view.summary()));
        Set<Integer> missing = partitionsOf(query, serving.generation());
        var fromStandby = new TreeSet<Integer>();
        PartialResult sum = PartialResult.NONE;
        for (boolean standby : List.of(false, true)) {
            if (standby) {
                fromStandby.addAll(missing);
            }
            for (StreamsMetadata instance : instances(serving)) {
                Set<Integer> there = numbers(standby ? instance.standbyTopicPartitions() : instance.topicPartitions());
                there.retainAll(missing);
                if (there.isEmpty()) {
                    continue;
                }
                var request = new PartialResultRequest(serving.generation().number(), there, standby, query);
                Optional<PartialResult> share = instance.hostInfo().equals(serving.self())
                        ? askHere(request)
                        : peers.ask(instance.hostInfo(), request, authorization);
                if (share.isPresent()) {
                    sum = sum.plus(share.get());
                    missing.removeAll(there);
                }
            }
        }
        if (!missing.isEmpty()) {
            throw new UnavailableException(
                    "partitions %s are moving, or their instance is down; here, %s".formatted(missing, view.summary()));
        }
        return QueryResult.of(view, serving, sum, fromStandby);
    }

    /// Returns the partitions to query: all, or for open orders the one that the user id hashes to.
    private static Set<Integer> partitionsOf(InsightsQuery query, Generation generation) {
        int partitions = generation.partitions();
        return query.openOrders()
                .filter(_ -> !generation.resized())
                .map(page -> IntStream.of(
                        Utils.toPositive(Utils.murmur2(page.userId().getBytes(UTF_8))) % partitions))
                .orElseGet(() -> IntStream.range(0, partitions))
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Returns the local standby partitions, since a stale query would also read a restoring active replica.
    private static Set<Integer> standbysOf(ProjectionSnapshot.Running running) {
        return numbers(instances(running).stream()
                .filter(instance -> instance.hostInfo().equals(running.self()))
                .flatMap(instance -> instance.standbyTopicPartitions().stream())
                .toList());
    }

    private static Collection<StreamsMetadata> instances(ProjectionSnapshot.Running running) {
        try {
            return running.streams().metadataForAllStreamsClients();
        } catch (InvalidStateStoreException | IllegalStateException _) {
            // The client has stopped.
            return List.of();
        }
    }

    private static Set<Integer> numbers(Collection<TopicPartition> partitions) {
        return partitions.stream().map(TopicPartition::partition).collect(Collectors.toCollection(TreeSet::new));
    }
}
