package io.highwater.saga.engine;

import io.highwater.saga.engine.Exchange.Ask;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A step that runs application code. Create one with [Step#local].
///
/// The code runs in the transaction that completes the step, so its writes to the saga's database are stored exactly
/// once. That transaction runs on a library thread, after the one that reached the step. The saga is locked meanwhile:
/// keep the code short, and use commands to reach other systems.
///
/// If the code throws, its transaction is rolled back, and it is retried like an unanswered command. After the last
/// attempt the saga compensates as `FAILED`, or escalates to an operator if it cannot compensate.
///
/// Thread-safety: immutable.
public final class Local<D> implements Step<D> {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    private final String name;
    private final Function<Ask<D>, D> code;
    private final @Nullable Consumer<Ask<D>> compensation;
    private final ReplyTypes<D> exceptions;
    private final boolean skippable;
    private final Duration timeout;

    Local(String name, Function<Ask<D>, D> code) {
        this(name, code, null, ReplyTypes.of(null), false, DEFAULT_TIMEOUT);
    }

    private Local(
            String name,
            Function<Ask<D>, D> code,
            @Nullable Consumer<Ask<D>> compensation,
            ReplyTypes<D> exceptions,
            boolean skippable,
            Duration timeout) {
        this.name = name;
        this.code = code;
        this.compensation = compensation;
        this.exceptions = exceptions;
        this.skippable = skippable;
        this.timeout = timeout;
    }

    /// Returns a copy with code that undoes the step if it ran or was skipped once begun. Only before the pivot.
    public Local<D> compensatedBy(Consumer<Ask<D>> undo) {
        return new Local<>(name, code, undo, exceptions, skippable, timeout);
    }

    /// Returns a copy in which this exception makes the saga compensate at once. Only allowed before the pivot.
    public <X extends RuntimeException> Local<D> orRefusal(Class<X> exception, Function<X, Failure> reason) {
        return new Local<>(name, code, compensation, exceptions.withRefusal(exception, reason), skippable, timeout);
    }

    /// Returns a copy whose code or compensation an operator may skip, after doing the work manually.
    public Local<D> skippable() {
        return new Local<>(name, code, compensation, exceptions, true, timeout);
    }

    /// Returns a copy in which an attempt of the code or its compensation fails after this time: its transaction is
    /// rolled back, and its thread is interrupted. The default is one minute. The saga's deadline ends
    /// an attempt too.
    ///
    /// @throws IllegalArgumentException unless the limit is positive
    public Local<D> timeout(Duration limit) {
        if (!limit.isPositive()) {
            throw new IllegalArgumentException("the timeout of %s must be positive but is %s".formatted(name, limit));
        }
        return new Local<>(name, code, compensation, exceptions, skippable, limit);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public StepKind kind() {
        return StepKind.LOCAL;
    }

    /// Returns the limit of one attempt; see [#timeout(Duration)].
    public Duration timeout() {
        return timeout;
    }

    /// Runs the code or its compensation, and returns the saga's new data.
    D run(Leg leg, Ask<D> ask) {
        if (leg == Leg.ACTION) {
            return Objects.requireNonNull(code.apply(ask), "a local step must return the saga's data");
        }
        Objects.requireNonNull(compensation).accept(ask);
        return ask.data();
    }

    boolean hasCompensation() {
        return compensation != null;
    }

    ReplyTypes<D> exceptions() {
        return exceptions;
    }

    boolean isSkippable() {
        return skippable;
    }
}
