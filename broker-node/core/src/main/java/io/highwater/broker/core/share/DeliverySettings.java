package io.highwater.broker.core.share;

/// The delivery settings of one share group.
///
/// @param lockMs how long a member may hold a record lock; `share.record.lock.duration.ms`
/// @param deliveryLimit the maximum number of deliveries of a record, at least 2; `share.delivery.count.limit`
/// @param maxLocks how far deliveries may be ahead of the oldest unfinished record, in offsets;
///     `share.partition.max.record.locks`
/// @param mayRenew `share.renew.acknowledge.enable`
/// @param hasDeadLetters whether an undeliverable record is archived only after its dead letter is written
/// @param backoffMs the back-off after the first release, 0 for none; `highwater.share.release.backoff.ms`
/// @param maxBackoffMs the cap on the back-off, which doubles per delivery; `highwater.share.release.backoff.max.ms`
public record DeliverySettings(
        int lockMs,
        int deliveryLimit,
        int maxLocks,
        boolean mayRenew,
        boolean hasDeadLetters,
        int backoffMs,
        int maxBackoffMs) {
    long pauseMs(int deliveries) {
        return Math.min(
                (long) backoffMs << Math.min(deliveries - 1, Integer.SIZE - 1), Math.max(backoffMs, maxBackoffMs));
    }

    /// Returns the maximum record count of a fetch that includes a record with this delivery count. From half the
    /// delivery limit on, the count is halved for each delivery, and the last attempt is delivered alone, so that a
    /// record that crashes its consumer does not use up the deliveries of other records.
    int company(int deliveries, int maxRecords) {
        var halvings = deliveries + 1 - Math.max(2, Math.ceilDiv(deliveryLimit, 2));
        if (halvings <= 0) {
            return Integer.MAX_VALUE;
        }
        return deliveries + 1 >= deliveryLimit ? 1 : Math.max(1, maxRecords >> halvings);
    }
}
