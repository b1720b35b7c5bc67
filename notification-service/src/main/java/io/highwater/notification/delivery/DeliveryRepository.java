package io.highwater.notification.delivery;

import io.highwater.notification.channel.Channel;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;
import org.springframework.transaction.annotation.Transactional;

/// Stores and finds deliveries. Rows that are read for update stay locked until the transaction ends.
public interface DeliveryRepository extends Repository<Delivery, UUID> {
    Delivery save(Delivery delivery);

    /// Returns the channel and status of each delivery of an event.
    @Query("SELECT d.notification.channel, d.status FROM Delivery d WHERE d.notification.eventId = :eventId")
    List<ChannelStatus> findChannels(String eventId);

    record ChannelStatus(Channel channel, DeliveryStatus status) {}

    /// Finds and locks deliveries. The ids are bound as an array, so that one prepared statement fits any count.
    @Query(nativeQuery = true, value = "SELECT * FROM delivery WHERE id = ANY (:ids) ORDER BY id FOR NO KEY UPDATE")
    List<Delivery> findForUpdate(UUID[] ids);

    default Optional<Delivery> findForUpdate(UUID id) {
        return findForUpdate(new UUID[] {id}).stream().findAny();
    }

    /// Finds and locks the due deliveries in this status that are not leased. Per user and channel, only the oldest
    /// open delivery qualifies, whichever process handles it, so later ones wait until a dead letter is sent or
    /// parked. Redriven deliveries are late anyway, and block only other redriven ones.
    ///
    /// The SQL function `if_open` makes PostgreSQL use the partial indexes of open deliveries. `OFFSET 0` forces an
    /// index lookup per row instead of a self-join, which takes seconds with a thousand waiting deliveries.
    ///
    /// @param status [DeliveryStatus#PENDING] or [DeliveryStatus#RETRYING]
    /// @param channels the channels with free capacity
    /// @param rooms the free capacity of each of these channels
    /// @return each delivery with the version of its user's preferences
    @NativeQuery(sqlResultSetMapping = "Delivery.due", value = """
        SELECT due.*, coalesce((SELECT version FROM preference WHERE user_id = due.user_id), 0) AS preferences_version
        FROM unnest(:channels, :rooms) AS free (channel, room)
        CROSS JOIN LATERAL (
            SELECT * FROM delivery d
            WHERE d.channel = free.channel AND if_open(status, status) = :status
              AND due_at <= :now AND (lease_until IS NULL OR lease_until <= :now)
              AND NOT EXISTS (
                  SELECT 1 FROM delivery e
                  WHERE if_open(e.status, e.user_id) = d.user_id AND e.channel = d.channel AND e.seq < d.seq
                    AND (e.redrives = 0 OR d.redrives > 0)
                  OFFSET 0)
            ORDER BY due_at, seq LIMIT free.room
            FOR UPDATE SKIP LOCKED) due\
        """)
    List<Object[]> findDue(String status, String[] channels, Integer[] rooms, Instant now);

    /// Postpones first attempts that are blocked by an older delivery of their user, so that [#findDue] skips them.
    /// They wait until the blocker is due, and at least as long as they have waited so far, up to an hour. When the
    /// blocker ends, the trigger `make_next_delivery_due` undoes this. The blocker is locked here, so that it
    /// cannot end without seeing the postponement.
    ///
    /// @param limit how many deliveries per channel are checked, the most overdue first
    /// @return the number of postponed deliveries
    @Modifying
    @Transactional
    @Query(nativeQuery = true, value = """
        WITH blocked AS MATERIALIZED (
            SELECT d.id, oldest.due_at FROM unnest(:channels) AS line (channel)
            CROSS JOIN LATERAL (
                SELECT id, user_id, seq FROM delivery
                WHERE channel = line.channel AND if_open(status, status) = 'PENDING' AND due_at < :dueBefore
                ORDER BY due_at, seq LIMIT :limit) due
            CROSS JOIN LATERAL (
                SELECT due_at, status, redrives FROM delivery WHERE id = (
                    SELECT id FROM delivery
                    WHERE if_open(status, user_id) = due.user_id AND channel = line.channel AND seq < due.seq
                      AND redrives = 0
                    ORDER BY seq LIMIT 1)
                LIMIT 1 FOR SHARE SKIP LOCKED) oldest
            CROSS JOIN LATERAL (
                SELECT id FROM delivery WHERE id = due.id AND attempts = 0 AND lease_id IS NULL
                  AND oldest.status IN ('PENDING', 'DEAD_LETTERED', 'RETRYING') AND oldest.redrives = 0
                FOR NO KEY UPDATE SKIP LOCKED) d)
        UPDATE delivery SET due_at = greatest(blocked.due_at, :now + least(:now - created_at, interval '1 hour'))
        FROM blocked WHERE delivery.id = blocked.id AND delivery.id = ANY (ARRAY(SELECT id FROM blocked))\
        """)
    int postponeBlocked(String[] channels, Instant dueBefore, Instant now, int limit);

    /// Schedules a retry at `dueAt` for each [DeliveryStatus#DEAD_LETTERED] delivery that was due before
    /// `dueBefore`, and returns their count.
    @Modifying
    @Transactional
    @Query("""
        UPDATE Delivery d SET d.status = RETRYING, d.dueAt = :dueAt
        WHERE d.status = DEAD_LETTERED AND d.dueAt < :dueBefore\
        """)
    int scheduleRetriesDueBefore(Instant dueBefore, Instant dueAt);

    /// Makes the user's postponed deliveries due, and also leased ones, which may be about to be postponed. The
    /// backoff after an attempt is kept, because an earlier lookup could miss a message in doubt.
    ///
    /// @return the number of updated deliveries
    @Modifying
    @Transactional
    @Query(nativeQuery = true, value = """
        UPDATE delivery SET due_at = least(due_at, :dueAt) WHERE id = ANY (ARRAY(
            SELECT id FROM delivery
            WHERE if_open(status, user_id) = :userId AND (put_off_after = attempts OR lease_id IS NOT NULL)
            ORDER BY id FOR NO KEY UPDATE))\
        """)
    int endQuietHours(String userId, Instant dueAt);

    /// Deletes the oldest ended deliveries, sent or not, that were created before the given time. The ids form an
    /// array, because with `IN` PostgreSQL overestimates their number and scans the whole table.
    ///
    /// @return the number of deleted deliveries, at most `limit`
    @Modifying
    @Transactional
    @Query(nativeQuery = true, value = """
        DELETE FROM delivery WHERE id = ANY (ARRAY(
            SELECT id FROM delivery
            WHERE created_at < :before AND status IN ('SENT', 'UNDELIVERABLE', 'PARKED')
            ORDER BY created_at LIMIT :limit FOR UPDATE SKIP LOCKED))\
        """)
    int deleteEndedBefore(Instant before, int limit);

    /// Deletes the user's deliveries in any status, with their attempts and the fake provider's messages.
    ///
    /// @return the distinct addresses of the deleted deliveries
    @Query(nativeQuery = true, value = """
        WITH deleted AS (
            DELETE FROM delivery
            WHERE id = ANY (ARRAY(SELECT id FROM delivery WHERE user_id = :userId ORDER BY id FOR UPDATE))
            RETURNING address)
        SELECT DISTINCT address FROM deleted\
        """)
    List<String> deleteAllOf(String userId);
}
