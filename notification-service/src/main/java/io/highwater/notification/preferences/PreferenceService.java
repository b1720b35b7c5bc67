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

/// Reads preferences through the cache, and writes them past it.
///
/// A copy counts only if it has the stored version, which callers get with a query that they make anyway. So one that
/// has missed a change does no harm. A reader cannot put an erased address back: the cache refuses lower versions.
@Service
public class PreferenceService {
    /// An erasure locks all that belongs to a user, and other transactions lock some of it in their own order.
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

    /// The user's preferences of this version, or later ones.
    ///
    /// @param version as just read from the database
    public Preferences of(String userId, long version) {
        if (version == Preferences.DEFAULTS) {
            return defaultsOf(userId);
        }
        return cache.find(userId).filter(copy -> copy.version() == version).orElseGet(() -> refresh(userId));
    }

    /// The user's preferences as stored; the defaults when the user never set any.
    public Preferences latest(String userId) {
        return repository.find(userId).orElseGet(() -> defaultsOf(userId));
    }

    /// The same, and the cache gets a copy.
    public Preferences refresh(String userId) {
        var latest = latest(userId);
        cache.put(latest);
        return latest;
    }

    private Preferences defaultsOf(String userId) {
        return new Preferences(userId, Preferences.DEFAULTS, Choices.of(defaults.of(userId)));
    }

    /// Replaces the user's preferences, in a transaction of its own. The cache and the listeners of
    /// [PreferencesChangedEvent] are told after it has given its connection back. So a request never holds two, and
    /// requests cannot wait for each other's.
    ///
    /// @param expected whether preferences of this version may be replaced
    /// @throws VersionConflictException when they may not
    public Preferences change(String userId, Choices choices, LongPredicate expected) {
        var saved =
                Objects.requireNonNull(transactions.execute(_ -> checked(repository.save(userId, choices), expected)));
        cache.put(saved);
        publisher.publishEvent(new PreferencesChangedEvent(userId));
        return saved;
    }

    /// Erases the user's preferences, and in the same transaction what the listeners of [UserErasedEvent] hold. The
    /// user then has no channels, not even the default ones. Harmless for an unknown or an erased user.
    ///
    /// @param expected whether preferences of this version may be erased
    /// @throws VersionConflictException when they may not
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
        // Only now no other transaction can change them any more.
        if (!expected.test(saved.version() - 1)) {
            throw new VersionConflictException();
        }
        return saved;
    }
}
