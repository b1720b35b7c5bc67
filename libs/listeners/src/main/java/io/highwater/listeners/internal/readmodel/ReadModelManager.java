package io.highwater.listeners.internal.readmodel;

import io.highwater.outbox.LogText;
import io.highwater.outbox.consume.ReadModelStatus;
import io.highwater.outbox.consume.ReadModels;
import io.highwater.outbox.consume.ReplayRefusedException;
import io.highwater.outbox.consume.ReplayRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// Offers the application's [ReadModel]s, and synchronizes them with the database on a thread of its own. An
/// application without read models has no such thread.
public final class ReadModelManager implements ReadModels, SmartLifecycle {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration BUSY_PERIOD = Duration.ofMillis(250);

    private final Declarations declarations;
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile @Nullable Thread thread;
    private boolean isRunning;

    public ReadModelManager(Declarations declarations) {
        this.declarations = declarations;
    }

    /// Returns the read model of a typed listener, as [Declarations#add] does.
    public synchronized Optional<ReadModel> declare(Declarations.Listener listener) {
        var model = declarations.add(listener);
        startThreadIfNeeded();
        return model;
    }

    @Override
    public List<ReadModelStatus> all() {
        return declarations.models().values().stream().map(ReadModel::status).toList();
    }

    @Override
    public ReadModelStatus status(String group) {
        return find(group, IllegalArgumentException::new).status();
    }

    @Override
    public ReadModelStatus replay(String group, ReplayRequest request) {
        return replay(group, request, null);
    }

    /// @param seen the generation that the caller means to replace, so that a repeated request does nothing; null for
    ///     the current one. Of simultaneous requests, only one clears the model
    ReadModelStatus replay(String group, ReplayRequest request, @Nullable Integer seen) {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            throw new IllegalStateException("a replay has a transaction of its own, so it cannot be called in one");
        }
        var model = find(group, ReplayRefusedException::new);
        model.replay(request, seen != null ? seen : model.status().generation());
        wakeUps.release();
        return model.status();
    }

    private ReadModel find(String group, Function<String, RuntimeException> refusal) {
        var model = declarations.models().get(group);
        if (model == null) {
            throw refusal.apply(
                    ("The group %s is no read model of this application. Only a listener with a @ResetHandler"
                                    + " can be replayed, because any other may send mail or take money again.")
                            .formatted(LogText.of(group)));
        }
        return model;
    }

    /// Describes the replays that are under way, and the read models that cannot read.
    public List<String> waitingFor() {
        return declarations.models().values().stream()
                .flatMap(model -> model.waitingFor().stream())
                .toList();
    }

    @Override
    public synchronized void start() {
        isRunning = true;
        startThreadIfNeeded();
    }

    private void startThreadIfNeeded() {
        if (isRunning && thread == null && !declarations.models().isEmpty()) {
            var starting = Thread.ofPlatform().daemon().name("read-models").unstarted(this::run);
            thread = starting;
            starting.start();
        }
    }

    private void run() {
        try {
            while (Thread.currentThread().equals(thread)) {
                var models = declarations.models().values();
                models.forEach(ReadModel::synchronize);
                var period = models.stream().anyMatch(ReadModel::isChanging) ? BUSY_PERIOD : PERIOD;
                if (wakeUps.tryAcquire(period.toMillis(), TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                }
            }
        } catch (InterruptedException | InterruptException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public synchronized void stop() {
        isRunning = false;
        var stopping = thread;
        thread = null;
        if (stopping != null) {
            stopping.interrupt();
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return isRunning;
    }

    /// Returns a phase that starts before the listeners, and stops after them.
    @Override
    public int getPhase() {
        return DEFAULT_PHASE - 200;
    }
}
