package io.highwater.saga.engine;

import io.highwater.saga.engine.Exchange.Ask;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A step that is code of the application. Begin with [Step#local].
///
/// The code runs in the transaction that takes the saga past the step, so what it writes to the saga's database is
/// stored exactly once. That transaction follows the one that reached the step, on a thread of the library. The saga
/// is locked meanwhile: keep the code short, and reach other systems by commands.
///
/// When the code throws, its transaction is rolled back, and it is tried again as a silent command is. After the last
/// attempt the saga compensates as `FAILED`; where it cannot, it calls an operator.
///
/// Thread-safety: immutable.
public final class Local<D> implements Step<D> {
    private final String name;
    private final Function<Ask<D>, D> code;
    private final @Nullable Consumer<Ask<D>> compensation;
    private final ReplyTypes<D> exceptions;
    private final boolean skippable;
    private final @Nullable Duration timeout;

    Local(String name, Function<Ask<D>, D> code) {
        this(name, code, null, ReplyTypes.of(null), false, null);
    }

    private Local(
            String name,
            Function<Ask<D>, D> code,
            @Nullable Consumer<Ask<D>> compensation,
            ReplyTypes<D> exceptions,
            boolean skippable,
            @Nullable Duration timeout) {
        this.name = name;
        this.code = code;
        this.compensation = compensation;
        this.exceptions = exceptions;
        this.skippable = skippable;
        this.timeout = timeout;
    }

    /// The same, with code that undoes it if it has run, or was skipped after an attempt. Only before the pivot.
    public Local<D> compensatedBy(Consumer<Ask<D>> undo) {
        return new Local<>(name, code, undo, exceptions, skippable, timeout);
    }

    /// The same, but with this exception the saga compensates at once. Only before the pivot.
    public <X extends RuntimeException> Local<D> orRefusal(Class<X> exception, Function<X, Failure> reason) {
        return new Local<>(name, code, compensation, exceptions.withRefusal(exception, reason), skippable, timeout);
    }

    /// The same, but an operator who has done it or its compensation by hand may let the saga go on.
    public Local<D> skippable() {
        return new Local<>(name, code, compensation, exceptions, true, timeout);
    }

    /// The same, but an attempt of the code or its compensation fails after this time: its transaction is rolled back,
    /// and its thread is interrupted. There is no limit by default.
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

    /// See [#timeout(Duration)]; empty without a limit.
    public Optional<Duration> timeout() {
        return Optional.ofNullable(timeout);
    }

    /// Returns the saga's new data.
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
