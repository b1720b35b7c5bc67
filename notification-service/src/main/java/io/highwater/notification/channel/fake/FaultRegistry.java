package io.highwater.notification.channel.fake;

import io.highwater.notification.channel.Channel;
import io.highwater.outbox.AfterCommit;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The active faults: configured ones, which are permanent, and those set over REST, until they are removed.
///
/// Thread-safety: any thread.
public final class FaultRegistry {
    private static final Duration COPY_LIFE = Duration.ofSeconds(1);

    private final JdbcClient jdbc;
    private final List<ProviderFault> configured;
    private final Clock clock;

    /// The remaining `failNext` calls of each configured fault. Keyed by identity, since a stored fault can be equal.
    private final IdentityHashMap<ProviderFault, AtomicInteger> configuredFailNext = new IdentityHashMap<>();

    private List<ProviderFault> copy = List.of();
    private Instant copiedAt = Instant.EPOCH;

    public FaultRegistry(JdbcClient jdbc, List<ProviderFault> configured, Clock clock) {
        this.jdbc = jdbc;
        this.configured = List.copyOf(configured);
        this.clock = clock;
        configured.forEach(fault -> configuredFailNext.put(fault, new AtomicInteger(fault.failNext())));
    }

    List<ProviderFault> of(Channel channel) {
        return withConfigured(read(), channel);
    }

    /// Returns the channel's faults from a cache, which may miss another process's changes for a second.
    synchronized List<ProviderFault> recent(Channel channel) {
        var now = clock.instant();
        if (Duration.between(copiedAt, now).abs().compareTo(COPY_LIFE) >= 0) {
            copy = read();
            copiedAt = now;
        }
        return withConfigured(copy, channel);
    }

    private synchronized void dropCopy() {
        copiedAt = Instant.EPOCH;
    }

    private List<ProviderFault> withConfigured(List<ProviderFault> stored, Channel channel) {
        return Stream.concat(stored.stream(), configured.stream())
                .filter(fault -> fault.channel() == channel)
                .toList();
    }

    private List<ProviderFault> read() {
        return jdbc.sql("""
            SELECT channel, address, failure, fail_first_attempts, fail_next, fail_rate, delay_ms
            FROM stand_in_fault ORDER BY address\
            """)
                .query((row, _) -> new ProviderFault(
                        Channel.valueOf(row.getString("channel")),
                        row.getString("address"),
                        FailureMode.valueOf(row.getString("failure")),
                        row.getInt("fail_first_attempts"),
                        row.getInt("fail_next"),
                        row.getDouble("fail_rate"),
                        Duration.ofMillis(row.getLong("delay_ms"))))
                .list();
    }

    /// Stores the fault, replacing any with the same channel and address.
    void set(ProviderFault fault) {
        jdbc.sql("""
            INSERT INTO stand_in_fault
                (channel, address, failure, fail_first_attempts, fail_next, fail_rate, delay_ms)
            VALUES (:channel, :address, :failure, :failFirstAttempts, :failNext, :failRate, :delayMs)
            ON CONFLICT (channel, address) DO UPDATE SET
                failure = excluded.failure, fail_first_attempts = excluded.fail_first_attempts,
                fail_next = excluded.fail_next, fail_rate = excluded.fail_rate,
                delay_ms = excluded.delay_ms\
            """)
                .param("channel", fault.channel().name())
                .param("address", fault.address())
                .param("failure", fault.failure().name())
                .param("failFirstAttempts", fault.failFirstAttempts())
                .param("failNext", fault.failNext())
                .param("failRate", fault.failRate())
                .param("delayMs", fault.delay().toMillis())
                .update();
        dropCopy();
    }

    /// Removes the channel's faults that were set over REST.
    void lift(Channel channel) {
        jdbc.sql("DELETE FROM stand_in_fault WHERE channel = :channel")
                .param("channel", channel.name())
                .update();
        dropCopy();
    }

    /// Removes the faults that were set over REST for one of these addresses, or for a deleted contact of the user.
    /// The trigger `note_user_of_fault` marks the latter with the user id.
    void liftFor(String userId, Set<String> addresses) {
        jdbc.sql("DELETE FROM stand_in_fault WHERE address = ANY (:addresses) OR user_id = :userId")
                .param("userId", userId)
                .param("addresses", addresses.toArray(String[]::new))
                .update();
        AfterCommit.run(this::dropCopy);
    }

    /// Decrements the fault's `failNext` counter; returns false if it is already 0.
    boolean takeNext(ProviderFault fault) {
        var remaining = configuredFailNext.get(fault);
        if (remaining != null) {
            return remaining.getAndUpdate(count -> Math.max(0, count - 1)) > 0;
        }
        return fault.failNext() > 0
                && jdbc.sql("""
                    UPDATE stand_in_fault SET fail_next = fail_next - 1
                    WHERE channel = :channel AND address = :address AND fail_next > 0\
                    """)
                                .param("channel", fault.channel().name())
                                .param("address", fault.address())
                                .update()
                        == 1;
    }
}
