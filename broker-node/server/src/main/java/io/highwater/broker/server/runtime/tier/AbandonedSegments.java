package io.highwater.broker.server.runtime.tier;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.broker.core.tier.RemoteLogSegmentMetadata;
import io.highwater.broker.server.runtime.partition.Partition;
import io.highwater.broker.server.runtime.shard.Alarm;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.store.ObjectStore;
import io.highwater.broker.settings.Settings;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports a partition's [Manifest#abandoned] segments to the operator. A marker object in the store lists them, and
/// the leader's health check fails until that object is deleted.
///
/// Thread-safety: none, except for [#prepare]; owned by the partition's shard.
final class AbandonedSegments {
    private static final Logger LOG = LoggerFactory.getLogger(AbandonedSegments.class);

    private final Shard shard;
    private final RemoteLog remote;
    private final TieringContext context;
    private final String name;
    private final String note;
    private final Alarm alarm;
    private List<RemoteLogSegmentMetadata> watched = List.of();

    AbandonedSegments(Partition partition, RemoteLog remote, TieringContext context) {
        this.shard = partition.shard();
        this.remote = remote;
        this.context = context;
        this.name = "history of " + partition.id();
        this.note = remote.folder() + "abandoned.txt";
        this.alarm = new Alarm(shard, this::look);
    }

    /// Deletes expired abandoned segments and lists new ones, before the manifest is replaced. Blocking.
    void prepare(List<RemoteLogSegmentMetadata> before, List<RemoteLogSegmentMetadata> after) {
        Set<RemoteLogSegmentMetadata> kept = Set.copyOf(after);
        before.stream()
                .filter(segment -> !kept.contains(segment))
                .map(remote::key)
                .forEach(remote::delete);
        if (!Set.copyOf(before).containsAll(after)) {
            String lines = after.stream()
                    .map(segment -> "%s.log %s %s\n"
                            .formatted(remote.key(segment), segment.baseOffset(), segment.endOffset() - 1))
                    .collect(Collectors.joining());
            remote.store().put(note, ObjectStore.Content.of(lines.getBytes(UTF_8)));
        } else if (after.isEmpty() && !before.isEmpty()) {
            remote.store().delete(note);
        }
    }

    /// @param abandoned the abandoned segments in this leader's published manifest; empty when the leadership ends
    void watch(List<RemoteLogSegmentMetadata> abandoned) {
        if (!abandoned.equals(watched)) {
            watched = abandoned;
            look();
        }
    }

    private void look() {
        List<RemoteLogSegmentMetadata> asked = watched;
        if (asked.isEmpty()) {
            context.metadata().stalls().end(name);
            return;
        }
        context.catalogue()
                .submit(shard, 0, () -> remote.store().read(note, 0, 1, (_, _) -> {}))
                .whenComplete((isThere, error) -> {
                    if (error == null && asked.equals(watched)) {
                        tell(isThere);
                    }
                    if (error != null || isThere) {
                        alarm.ringBy(shard.monotonicMs() + context.live().get(Settings.REMOTE_INTERVAL_MS));
                    }
                });
    }

    private void tell(boolean hasNote) {
        String advice =
                ("the log has diverged from the store by a restore or an unclean election, and %s segments there are kept"
                                + " but not served; %s in %s lists them: copy what you need, then delete that list")
                        .formatted(watched.size(), note, remote.store());
        if (!hasNote) {
            context.metadata().stalls().end(name);
        } else if (context.metadata().stalls().begin(name, advice)) {
            LOG.error("{}: {}", name, advice);
        }
    }
}
