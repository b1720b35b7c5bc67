package io.highwater.broker.server.limit;

import io.highwater.broker.core.limit.Usage;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The shared memory budget of connections: received bytes, requests in progress and unsent responses.
///
/// Unlike the other limits, it may evict, because clients reconnect. When it is full, it closes the largest connection
/// of the user that holds the most. Light clients are therefore unaffected, even if all clients are the same user.
///
/// The requests of a closed connection may hold memory for a while. It stays charged to the user, whose next
/// connections are rejected first.
///
/// Thread-safety: any thread. A connection that holds only a few KiB acquires only its own lock.
public final class ConnectionMemory {
    /// Bytes per connection that are not counted. This is safe because the number of connections is limited.
    public static final int FREE_BYTES = 4 * 1024;

    private static final int MODEST_BYTES = 64 * 1024;

    private final long capacity;
    private final Usage usage;
    private final Set<Account> accounts = new LinkedHashSet<>();

    /// Bytes held by each owner, including those of closed connections.
    private final Map<String, Long> held = new HashMap<>();

    private volatile long used;

    /// @param capacity the budget in bytes; may be exceeded by half while closed connections release their memory
    public ConnectionMemory(long capacity, Usage usage) {
        this.capacity = capacity;
        this.usage = usage;
    }

    /// Returns the charge for buffers: half their size. Direct memory may be as large as the heap, and holds little
    /// else.
    public static long weightOfBuffers(long bytes) {
        return bytes / 2;
    }

    private synchronized void enter(Account account, String owner, Runnable cutOff) {
        account.owner = owner;
        account.cutOff = cutOff;
        accounts.add(account);
    }

    private synchronized void leave(Account account) {
        accounts.remove(account);
    }

    private synchronized boolean book(Account account, long bytes) {
        long growth = bytes - account.booked;
        account.booked = bytes;
        used = used + growth;
        held.compute(account.owner, (_, before) -> sumOrNull(before, growth));
        usage.changed(growth);
        if (growth <= 0 || used <= capacity) {
            return true;
        }
        makeRoom();
        if (used > capacity + overdraft(account) && !account.isCutOff) {
            cutOff(account);
        }
        return !account.isCutOff;
    }

    private static @Nullable Long sumOrNull(@Nullable Long before, long growth) {
        long sum = before == null ? growth : before + growth;
        return sum == 0 ? null : sum;
    }

    /// Returns how far a connection may exceed the capacity. The last quarter is reserved for light users.
    private long overdraft(Account account) {
        if (held.getOrDefault(account.owner, 0L) <= capacity / 4) {
            return capacity / 2;
        }
        return capacity / (account.booked <= MODEST_BYTES ? 4 : 8);
    }

    private void makeRoom() {
        while (true) {
            var byOwner = new LinkedHashMap<String, Long>();
            staying().forEach(account -> byOwner.merge(account.owner, account.booked, Long::sum));
            if (byOwner.values().stream().mapToLong(Long::longValue).sum() <= capacity) {
                return;
            }
            String greediest = Collections.max(byOwner.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            staying()
                    .filter(account -> account.owner.equals(greediest))
                    .max(Comparator.comparingLong(account -> account.booked))
                    .ifPresent(this::cutOff);
        }
    }

    private Stream<Account> staying() {
        return accounts.stream().filter(account -> account.booked > 0 && !account.isCutOff);
    }

    private void cutOff(Account account) {
        account.isCutOff = true;
        usage.refused(account.owner);
        account.cutOff.run();
    }

    /// The memory that one connection holds. It is charged to a budget after [#join].
    public static final class Account {
        /// The budget that is charged. Guarded by this account's lock.
        private @Nullable ConnectionMemory memory;

        private long held;

        /// The charged bytes. This and the following fields are guarded by the budget's lock.
        private long booked;

        private String owner = "";
        private Runnable cutOff = () -> {};
        private boolean isCutOff;

        /// Moves the account to another budget or owner.
        ///
        /// @param onCutOff closes the connection asynchronously; called on any thread, with a lock held
        public synchronized void join(ConnectionMemory other, String user, Runnable onCutOff) {
            if (memory != null) {
                memory.book(this, 0);
                memory.leave(this);
            }
            memory = other;
            other.enter(this, user, onCutOff);
            other.book(this, counted());
        }

        /// Charges bytes, or releases them if negative.
        ///
        /// @return false if the connection is evicted; the added bytes must still be released
        public synchronized boolean add(long bytes) {
            long before = counted();
            held += bytes;
            return memory == null || counted() == before || memory.book(this, counted());
        }

        /// Whether the connection should finish its requests in progress before it starts more.
        public synchronized boolean shouldWait() {
            return held > MODEST_BYTES && memory != null && memory.used > memory.capacity / 2;
        }

        /// Closes the account. Memory that its requests still hold stays charged until they release it.
        public synchronized void close() {
            if (memory != null) {
                memory.leave(this);
            }
        }

        private long counted() {
            return Math.max(0, held - FREE_BYTES);
        }
    }
}
