package io.highwater.broker.server.runtime.controller;

import io.highwater.broker.core.controller.Controller;
import io.highwater.broker.core.controller.partition.ElectionWait;
import io.highwater.broker.server.runtime.cluster.MetadataCache;
import io.highwater.broker.server.runtime.cluster.Stalls;
import io.highwater.broker.server.runtime.shard.Alarm;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports to the operator which brokers the active controller is waiting for before it elects leaders.
///
/// Thread-safety: none; owned by the controller's shard.
final class ElectionWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionWatch.class);
    private static final String NAME = "leader election";
    private static final String REMEDY =
            "; start them with their disks and this release, or give up the records that only they have with"
                    + " kafka-leader-election.sh --election-type unclean";
    private static final int NAMED = 5;

    /// The check interval. A wait is reported only after two checks, because every cluster start has short ones.
    private static final long INTERVAL_MS = 1_000;

    private final Shard shard;
    private final QuorumController host;
    private final Controller controller;
    private final Alarm alarm;
    private Set<ElectionWait> seen = Set.of();

    ElectionWatch(Shard shard, QuorumController host, Controller controller) {
        this.shard = shard;
        this.host = host;
        this.controller = controller;
        this.alarm = new Alarm(shard, this::look);
    }

    /// Schedules a check, because a partition may have started to wait for its election.
    void lookSoon() {
        alarm.ringBy(shard.monotonicMs() + INTERVAL_MS);
    }

    private void look() {
        MetadataCache metadata = host.metadata();
        List<ElectionWait> waits = host.isActive() ? controller.electionWaits(metadata.image()) : List.of();
        List<ElectionWait> lasting = waits.stream().filter(seen::contains).toList();
        tell(
                metadata.stalls(),
                lasting.stream().filter(ElectionWait::needsAll),
                "no replica of %s is known to be complete, so the controller waits for the logs of brokers %s");
        // Only a warning: a script that starts the nodes in sequence may wait for each to be healthy.
        tell(
                metadata.warnings(),
                lasting.stream().filter(wait -> !wait.needsAll()),
                "no running replica of %s is known to be complete, so the controller waits for one of brokers %s");
        seen = Set.copyOf(waits);
        if (!waits.isEmpty()) {
            lookSoon();
        }
    }

    private static void tell(Stalls health, Stream<ElectionWait> waits, String form) {
        String text = waits.collect(Collectors.groupingBy(wait -> new TreeSet<>(wait.brokers()))).entrySet().stream()
                .map(group -> form.formatted(partitions(group.getValue()), group.getKey()))
                .limit(NAMED)
                .collect(Collectors.joining("; "));
        if (text.isEmpty()) {
            health.end(NAME);
        } else if (health.begin(NAME, text + REMEDY)) {
            LOG.warn("{}{}", text, REMEDY);
        }
    }

    private static String partitions(List<ElectionWait> waits) {
        String first = waits.stream()
                .limit(NAMED)
                .map(wait -> wait.partition().toString())
                .collect(Collectors.joining(", "));
        return waits.size() > NAMED ? "%s and %s more partitions".formatted(first, waits.size() - NAMED) : first;
    }
}
