package io.highwater.broker.core.controller.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.broker.core.controller.config.ElectionConfig;
import io.highwater.broker.core.controller.image.PartitionImage;
import io.highwater.broker.core.controller.partition.PartitionChange.Election;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.controller.PartitionChangeBuilder;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Apache Kafka's own controller draws the same conclusions from the same change of a partition.
@Tag("full")
class PartitionChangeOracleTest {
    private static final int BROKERS = 5;
    private static final int HISTORIES = 4_000;
    private static final int STEPS = 12;
    private static final Uuid TOPIC = new Uuid(1, 2);

    private final Random random = new Random(11);

    @Test
    void anyHistoryOfAPartitionIsApacheKafkas() {
        for (var history = 0; history < HISTORIES; history++) {
            var rules = new ElectionConfig(1 + random.nextInt(3), false, random.nextBoolean());
            var partition = created();
            for (var step = 0; step < STEPS; step++) {
                partition = step(partition, rules);
            }
        }
    }

    private PartitionImage created() {
        var replicas = someBrokers(1 + random.nextInt(4));
        return new PartitionImage(
                0,
                replicas,
                replicas,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                directories(replicas),
                replicas.getFirst(),
                0,
                0,
                false);
    }

    /// One thing happens: brokers die, lose records or are in sync again, the partition moves, or nothing changes.
    private PartitionImage step(PartitionImage before, ElectionConfig rules) {
        Set<Integer> running = new TreeSet<>(someBrokers(random.nextInt(BROKERS + 1)));
        var election = Election.values()[random.nextInt(Election.values().length)];
        var ours = new PartitionChange(TOPIC, before, running::contains, rules).election(election);
        var theirs = new ArrayList<Consumer<PartitionChangeBuilder>>();
        var lossy = new TreeSet<Integer>();
        switch (random.nextInt(4)) {
            case 0 -> {
                // The controller removes every replica that does not run.
                var gone = before.replicas().stream()
                        .filter(broker -> !running.contains(broker))
                        .toList();
                ours.leave(gone);
                theirs.add(builder -> builder.setTargetIsr(without(before.isr(), gone)));
            }
            case 1 -> {
                lossy.add(before.replicas().get(random.nextInt(before.replicas().size())));
                running.removeAll(lossy);
                if (rules.keepsEligible()) {
                    ours.lost(lossy);
                } else {
                    // Apache Kafka keeps the last replica in sync, whatever it has lost.
                    ours.leave(lossy);
                }
                theirs.add(builder -> builder.setTargetIsr(without(before.isr(), lossy))
                        .setUncleanShutdownReplicas(List.copyOf(lossy)));
            }
            case 2 -> {
                if (running.contains(before.leader())) {
                    var isr = before.replicas().stream()
                            .filter(broker ->
                                    broker == before.leader() || (running.contains(broker) && random.nextBoolean()))
                            .toList();
                    ours.isr(isr).recovered();
                    theirs.add(builder ->
                            builder.setTargetIsr(isr).setTargetLeaderRecoveryState(LeaderRecoveryState.RECOVERED));
                }
            }
            default -> {
                if (!before.isMoving()) {
                    move(before, ours, theirs);
                }
            }
        }
        // Apache Kafka takes the last leader's log for the best, once no replica is eligible.
        if (election != Election.UNCLEAN || lossy.containsAll(before.elr())) {
            before.lastKnownElr().forEach(last -> ours.bestLog(last, true));
        }
        var after = ours.decide()
                .map(record -> before.with((PartitionChangeRecord) record.message()))
                .orElse(before);
        // A partition cannot have more in sync than it has replicas.
        var builder = builder(
                before,
                running,
                election,
                Math.min(rules.minInSync(), after.replicas().size()),
                rules.keepsEligible());
        theirs.forEach(change -> change.accept(builder));
        var expected = builder.build()
                .map(record -> registration(before)
                        .merge((org.apache.kafka.common.metadata.PartitionChangeRecord) record.message()))
                .orElse(registration(before));

        assertThat(registration(after))
                .as("%s, running %s, %s of %s", rules, running, election, before)
                .isEqualTo(replicasOnly(expected, after));
        return after;
    }

    /// Apache Kafka leaves brokers eligible that are no replicas any more, and may elect them.
    private static PartitionRegistration replicasOnly(PartitionRegistration partition, PartitionImage ours) {
        IntPredicate isReplica = broker -> IntStream.of(partition.replicas).anyMatch(replica -> replica == broker);
        return new PartitionRegistration.Builder()
                .setReplicas(partition.replicas)
                .setDirectories(partition.directories)
                .setIsr(partition.isr)
                .setElr(IntStream.of(partition.elr).filter(isReplica).toArray())
                .setLastKnownElr(
                        IntStream.of(partition.lastKnownElr).allMatch(isReplica)
                                ? partition.lastKnownElr
                                : array(ours.lastKnownElr()))
                .setAddingReplicas(partition.addingReplicas)
                .setRemovingReplicas(partition.removingReplicas)
                .setLeader(partition.leader)
                .setLeaderEpoch(partition.leaderEpoch)
                .setPartitionEpoch(partition.partitionEpoch)
                .setLeaderRecoveryState(partition.leaderRecoveryState)
                .build();
    }

    private static PartitionChangeBuilder builder(
            PartitionImage before, Set<Integer> running, Election election, int minInSync, boolean keepsEligible) {
        return new PartitionChangeBuilder(
                        registration(before),
                        new org.apache.kafka.common.Uuid(TOPIC.msb(), TOPIC.lsb()),
                        0,
                        running::contains,
                        MetadataVersion.latestProduction(),
                        minInSync,
                        keepsEligible)
                .setDefaultDirProvider(broker -> new org.apache.kafka.common.Uuid(7, broker))
                .setElection(
                        switch (election) {
                            case ANY -> PartitionChangeBuilder.Election.ONLINE;
                            case PREFERRED -> PartitionChangeBuilder.Election.PREFERRED;
                            case UNCLEAN -> PartitionChangeBuilder.Election.UNCLEAN;
                        });
    }

    private void move(PartitionImage before, PartitionChange ours, List<Consumer<PartitionChangeBuilder>> theirs) {
        var target = someBrokers(1 + random.nextInt(4));
        var adding = new ArrayList<>(new TreeSet<>(without(target, before.replicas())));
        var removing = new ArrayList<>(new TreeSet<>(without(before.replicas(), target)));
        var replicas = new ArrayList<>(target);
        replicas.addAll(removing);
        ours.replicas(
                replicas,
                adding,
                removing,
                adding.stream().collect(Collectors.toMap(broker -> broker, broker -> new Uuid(7, broker))));
        theirs.add(builder ->
                builder.setTargetReplicas(replicas).setTargetAdding(adding).setTargetRemoving(removing));
    }

    private List<Integer> someBrokers(int count) {
        var brokers = new ArrayList<>(IntStream.range(0, BROKERS).boxed().toList());
        Collections.shuffle(brokers, random);
        return List.copyOf(brokers.subList(0, count));
    }

    private static List<Uuid> directories(List<Integer> brokers) {
        return brokers.stream().map(broker -> new Uuid(7, broker)).toList();
    }

    private static List<Integer> without(List<Integer> brokers, Collection<Integer> gone) {
        return brokers.stream().filter(broker -> !gone.contains(broker)).toList();
    }

    private static PartitionRegistration registration(PartitionImage partition) {
        return new PartitionRegistration.Builder()
                .setReplicas(array(partition.replicas()))
                .setDirectories(partition.directories().stream()
                        .map(id -> new org.apache.kafka.common.Uuid(id.msb(), id.lsb()))
                        .toArray(org.apache.kafka.common.Uuid[]::new))
                .setIsr(array(partition.isr()))
                .setElr(array(partition.elr()))
                .setLastKnownElr(array(partition.lastKnownElr()))
                .setAddingReplicas(array(partition.adding()))
                .setRemovingReplicas(array(partition.removing()))
                .setLeader(partition.leader())
                .setLeaderEpoch(partition.leaderEpoch())
                .setPartitionEpoch(partition.partitionEpoch())
                .setLeaderRecoveryState(
                        partition.isRecovering() ? LeaderRecoveryState.RECOVERING : LeaderRecoveryState.RECOVERED)
                .build();
    }

    private static int[] array(List<Integer> brokers) {
        return brokers.stream().mapToInt(Integer::intValue).toArray();
    }
}
