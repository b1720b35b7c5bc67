package io.highwater.broker.core.share;

/// How the records of one share group are delivered.
///
/// @param lockMs         how long a member may hold a record; `share.record.lock.duration.ms`
/// @param deliveryLimit  deliveries after which a record is given up, at least 2; `share.delivery.count.limit`
/// @param maxLocks       how far deliveries may be ahead of the oldest unfinished record, in offsets;
///                       `share.partition.max.record.locks`
/// @param mayRenew       `share.renew.acknowledge.enable`
/// @param hasDeadLetters whether a record that is given up waits for its dead letter
/// @param backoffMs      the pause after the first release, 0 for none; `highwater.share.release.backoff.ms`
/// @param maxBackoffMs   the pause doubles with each delivery up to this; `highwater.share.release.backoff.max.ms`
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

    /// With how many records at most one travels that has been delivered so often. From half of the limit on that is
    /// halved each time, and the last attempt travels alone: a record that kills its consumer must not take others
    /// along.
    int company(int deliveries, int maxRecords) {
        var halvings = deliveries + 1 - Math.max(2, Math.ceilDiv(deliveryLimit, 2));
        if (halvings <= 0) {
            return Integer.MAX_VALUE;
        }
        return deliveries + 1 >= deliveryLimit ? 1 : Math.max(1, maxRecords >> halvings);
    }
}
