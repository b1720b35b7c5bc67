package io.highwater.runner.shop.reconcile.rules;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A customer's limits or an item's counts, ordered by their links to the replaced setting. Timestamps come from
/// different clocks, and a backfill or added partitions change the order in the log, so neither is reliable.
final class SettingHistory {
    private final List<Setting> settings;
    private final Set<Instant> replaced = new HashSet<>(Set.of(Instant.EPOCH));

    /// @param settings the settings in log order within each partition
    SettingHistory(List<Setting> settings) {
        this.settings = settings;
        var lastByPartition = new HashMap<Integer, Setting>();
        for (var setting : settings) {
            var before = Optional.ofNullable(lastByPartition.put(setting.partition(), setting));
            setting.previous()
                    .or(() ->
                            before.filter(it -> isEvidentlyBefore(it, setting)).map(Setting::at))
                    .filter(previous -> !previous.equals(setting.at()))
                    .ifPresent(replaced::add);
        }
    }

    /// Orders adjacent records of version 1.0.0, which have no link. If their timestamps contradict the log order,
    /// the cause may be clock skew or a backfill, so their order is unknown.
    private static boolean isEvidentlyBefore(Setting first, Setting second) {
        return first.previous().isEmpty() && first.at().isBefore(second.at());
    }

    /// Returns the current setting. If two replaced the same one after a restore, the later in the log wins.
    Optional<Setting> last() {
        return settings.reversed().stream()
                .filter(setting -> !replaced.contains(setting.at()))
                .findFirst();
    }

    /// Returns whether the log proves the stored setting outdated. One not in the log may still be in transit.
    boolean hasReplaced(Instant stored) {
        return !settings.isEmpty() && replaced.contains(stored);
    }

    /// Returns whether the [#last] setting may be newer than the stored one, although no link proves it. A record
    /// between them may have expired, or the last setting may have changed a row from another backup.
    boolean mayHaveReplaced(Instant stored) {
        var logged = settings.stream().filter(it -> it.at().equals(stored)).findAny();
        if (logged.isEmpty()) {
            return !settings.isEmpty()
                    && settings.stream().allMatch(it -> it.at().isAfter(stored));
        }
        return last().filter(it -> it.at().isAfter(stored)
                        || (it.at().isBefore(stored)
                                && it.previous().isEmpty()
                                && it.partition() == logged.get().partition()))
                .isPresent();
    }
}
