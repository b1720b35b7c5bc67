package io.highwater.insights.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.insights.projection.Generation;
import io.highwater.insights.projection.Supervisor;
import io.highwater.insights.projection.UnavailableException;
import io.highwater.insights.projection.View;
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

/// An answer has every partition that it concerns, or there is none. Thread-safe.
@Component
public final class Queries {
    /// Bridges a short rebalance, and the moment in which instances change over to a new generation.
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Peers peers = new Peers();
    private final Supervisor supervisor;

    Queries(Supervisor supervisor) {
        this.supervisor = supervisor;
    }

    /// @throws UnavailableException when a partition does not answer for some seconds
    public Answer ask(Question question, Optional<String> authorization) throws InterruptedException {
        Instant deadline = Instant.now().plus(PATIENCE);
        while (true) {
            try {
                return gather(supervisor.view(), question, authorization);
            } catch (UnavailableException e) {
                if (Instant.now().isAfter(deadline)) {
                    throw e;
                }
                Thread.sleep(PAUSE);
            }
        }
    }

    /// Empty unless all of the partitions can be read on this instance.
    public Optional<Share> askHere(ShareRequest request) {
        try {
            return supervisor
                    .view()
                    .all()
                    .filter(running -> running.generation().number() == request.generation())
                    .findFirst()
                    .filter(running -> !request.standby() || standbysOf(running).containsAll(request.partitions()))
                    .map(running -> request.partitions().stream()
                            .map(number -> request.question()
                                    .askOf(new Partition(running.streams(), number, request.standby())))
                            .reduce(Share.NONE, Share::plus));
        } catch (InvalidStateStoreException | IllegalStateException _) {
            return Optional.empty();
        }
    }

    /// Asks the active replicas, then standby replicas for what is missing.
    private Answer gather(View view, Question question, Optional<String> authorization) throws InterruptedException {
        View.Running serving = view.serving().orElseThrow(() -> new UnavailableException(view.summary()));
        Set<Integer> missing = partitionsOf(question, serving.generation());
        var fromStandby = new TreeSet<Integer>();
        Share sum = Share.NONE;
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
                var request = new ShareRequest(serving.generation().number(), there, standby, question);
                Optional<Share> share = instance.hostInfo().equals(serving.self())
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
        return Answer.of(view, serving, sum, fromStandby);
    }

    /// A customer is in the partition that Kafka's producer chooses for its key.
    private static Set<Integer> partitionsOf(Question question, Generation generation) {
        int partitions = generation.partitions();
        return question.openOrders()
                .filter(_ -> !generation.resized())
                .map(page -> IntStream.of(
                        Utils.toPositive(Utils.murmur2(page.userId().getBytes(UTF_8))) % partitions))
                .orElseGet(() -> IntStream.range(0, partitions))
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// A stale query would also read an active replica that is only half restored.
    private static Set<Integer> standbysOf(View.Running running) {
        return numbers(instances(running).stream()
                .filter(instance -> instance.hostInfo().equals(running.self()))
                .flatMap(instance -> instance.standbyTopicPartitions().stream())
                .toList());
    }

    private static Collection<StreamsMetadata> instances(View.Running running) {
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
