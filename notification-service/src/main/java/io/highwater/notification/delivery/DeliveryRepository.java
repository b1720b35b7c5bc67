package io.highwater.notification.delivery;

import io.highwater.notification.channel.Channel;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;
import org.springframework.transaction.annotation.Transactional;

/// Stores and finds deliveries. What is read for update stays locked until the end of the transaction.
public interface DeliveryRepository extends Repository<Delivery, UUID> {
    Delivery save(Delivery delivery);

    /// The channels that have a delivery about an event.
    @Query("SELECT d.notification.channel, d.status FROM Delivery d WHERE d.notification.eventId = :eventId")
    List<ChannelStatus> findChannels(String eventId);

    /// Where the delivery on a channel stands.
    record ChannelStatus(Channel channel, DeliveryStatus status) {}

    /// The ids are an array, so that there is one statement to prepare however many they are.
    @Query(nativeQuery = true, value = "SELECT * FROM delivery WHERE id = ANY (:ids) ORDER BY id FOR NO KEY UPDATE")
    List<Delivery> findForUpdate(UUID[] ids);

    /// Due deliveries in this status. Of one user's deliveries on a channel only the oldest that has not ended,
    /// whichever process handles it: so what comes after a dead letter waits until that has arrived or is parked.
    /// Those that an operator redrove are late anyway: only others of their kind wait for them.
    /// Passes over what others have leased.
    ///
    /// The SQL function `if_open` leads PostgreSQL to the indexes of what has not ended. `OFFSET 0` keeps it from
    /// joining all that is open with itself, which takes seconds when a thousand deliveries wait: it
    /// looks each one's turn up instead.
    ///
    /// @param status   [DeliveryStatus#PENDING] or [DeliveryStatus#RETRYING]
    /// @param channels where there is room for more
    /// @param rooms    for how many, by channel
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

    /// Puts off first attempts that wait behind another delivery of their user, so that [#findDue] does not read them:
    /// until that one is due, and at least for as long as they have waited, up to an hour. When it ends,
    /// the trigger `make_next_delivery_due` undoes this. It is locked here, so that it cannot end
    /// without seeing the change.
    ///
    /// @param limit how many deliveries of each channel are looked at, the longest due first
    /// @return how many were put off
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

    /// Schedules the retry of all that are [DeliveryStatus#DEAD_LETTERED] and were due before `dueBefore`; they are
    /// due at `dueAt`.
    ///
    /// @return how many
    @Modifying
    @Transactional
    @Query("""
        UPDATE Delivery d SET d.status = RETRYING, d.dueAt = :dueAt
        WHERE d.status = DEAD_LETTERED AND d.dueAt < :dueBefore\
        """)
    int scheduleRetriesDueBefore(Instant dueBefore, Instant dueAt);

    /// Makes the user's deliveries due that were put off, and those that are leased and may be put off just now. The
    /// wait after an attempt stays: before its end, the provider may not know of a message in doubt.
    ///
    /// @return how many
    @Modifying
    @Transactional
    @Query(nativeQuery = true, value = """
        UPDATE delivery SET due_at = least(due_at, :dueAt) WHERE id = ANY (ARRAY(
            SELECT id FROM delivery
            WHERE if_open(status, user_id) = :userId AND (put_off_after = attempts OR lease_id IS NOT NULL)
            ORDER BY id FOR NO KEY UPDATE))\
        """)
    int endQuietHours(String userId, Instant dueAt);

    /// Deletes the oldest deliveries that were created before then and have ended, delivered or not. The ids are an
    /// array: for `IN`, PostgreSQL expects so many of them that it reads the whole table.
    ///
    /// @return how many, `limit` at most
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
    /// @return their addresses
    @Query(nativeQuery = true, value = """
        WITH deleted AS (
            DELETE FROM delivery
            WHERE id = ANY (ARRAY(SELECT id FROM delivery WHERE user_id = :userId ORDER BY id FOR UPDATE))
            RETURNING address)
        SELECT DISTINCT address FROM deleted\
        """)
    List<String> deleteAllOf(String userId);
}
