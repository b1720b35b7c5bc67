package io.highwater.notification.preferences;

import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Reads preferences through the cache, and writes them to the database first.
///
/// A cache entry is used only if it has the stored version, which callers read with a query that they run anyway, so
/// stale entries are harmless. A reader cannot restore an erased address, because the cache rejects lower versions.
@Service
public class PreferenceService {
    /// Retries an erasure after a deadlock: it locks all rows of a user, which others lock in a different order.
    private static final RetryTemplate AFTER_DEADLOCK = new RetryTemplate(RetryPolicy.builder()
            .includes(PessimisticLockingFailureException.class)
            .delay(Duration.ofMillis(50))
            .build());

    private final PreferenceRepository repository;
    private final PreferenceCache cache;
    private final DefaultContacts defaults;
    private final TransactionOperations transactions;
    private final ApplicationEventPublisher publisher;
    private final Clock clock;

    PreferenceService(
            PreferenceRepository repository,
            PreferenceCache cache,
            DefaultContacts defaults,
            TransactionOperations transactions,
            ApplicationEventPublisher publisher,
            Clock clock) {
        this.repository = repository;
        this.cache = cache;
        this.defaults = defaults;
        this.transactions = transactions;
        this.publisher = publisher;
        this.clock = clock;
    }

    /// Returns the user's preferences in this version or a later one, from the cache if possible.
    ///
    /// @param version the version that the caller has just read from the database
    public Preferences of(String userId, long version) {
        if (version == Preferences.DEFAULTS) {
            return defaultsOf(userId);
        }
        return cache.find(userId).filter(copy -> copy.version() == version).orElseGet(() -> refresh(userId));
    }

    /// Reads the user's preferences from the database; returns the defaults if the user never set any.
    public Preferences latest(String userId) {
        return repository.find(userId).orElseGet(() -> defaultsOf(userId));
    }

    /// Reads the user's preferences from the database, and updates the cache.
    public Preferences refresh(String userId) {
        var latest = latest(userId);
        cache.put(latest);
        return latest;
    }

    private Preferences defaultsOf(String userId) {
        return new Preferences(userId, Preferences.DEFAULTS, Choices.of(defaults.of(userId)));
    }

    /// Replaces the user's preferences in a transaction of its own. The cache is updated and
    /// [PreferencesChangedEvent] is published only after the connection is released, so a request never holds two
    /// and cannot deadlock the pool.
    ///
    /// @param expected tests whether the current version may be replaced
    /// @throws VersionConflictException if `expected` rejects the current version
    public Preferences change(String userId, Choices choices, LongPredicate expected) {
        var saved =
                Objects.requireNonNull(transactions.execute(_ -> checked(repository.save(userId, choices), expected)));
        cache.put(saved);
        publisher.publishEvent(new PreferencesChangedEvent(userId));
        return saved;
    }

    /// Erases the user's preferences and, in the same transaction, the data of the [UserErasedEvent] listeners. The
    /// user then has no channels, not even the default ones. Also succeeds for an unknown or already erased user.
    ///
    /// @param expected tests whether the current version may be erased
    /// @throws VersionConflictException if `expected` rejects the current version
    public void erase(String userId, LongPredicate expected) {
        var none = AFTER_DEADLOCK.invoke(() -> transactions.execute(_ -> eraseStored(userId, expected)));
        cache.put(Objects.requireNonNull(none));
    }

    private Preferences eraseStored(String userId, LongPredicate expected) {
        var none = checked(repository.erase(userId, clock.instant()), expected);
        publisher.publishEvent(new UserErasedEvent(userId));
        return none;
    }

    private static Preferences checked(Preferences saved, LongPredicate expected) {
        // The version is checked after the write, whose row lock excludes concurrent changes.
        if (!expected.test(saved.version() - 1)) {
            throw new VersionConflictException();
        }
        return saved;
    }
}
