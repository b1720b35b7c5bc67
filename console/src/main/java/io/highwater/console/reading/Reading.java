package io.highwater.console.reading;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// The content of one section of a page, or the reason why there is none. Every method waits until that is decided.
public final class Reading<T> {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final CompletableFuture<T> answer;

    Reading(CompletableFuture<T> shared) {
        answer = shared.copy().orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Null when there is a [#problem], which is how templates test for it.
    public @Nullable T content() {
        return failure().isEmpty() ? answer.join() : null;
    }

    public T orElse(T other) {
        return Objects.requireNonNullElse(content(), other);
    }

    /// Empty when there is [#content].
    public String problem() {
        return failure()
                .map(cause -> switch (cause) {
                    case ProblemException known -> String.valueOf(known.getMessage());
                    case TimeoutException _ -> "No answer yet. The console keeps asking.";
                    default -> "This cannot be shown. The console's log has the cause.";
                })
                .orElse("");
    }

    /// Whether the source may still answer. An open page keeps what it shows meanwhile.
    public boolean isLate() {
        return failure().orElse(null) instanceof TimeoutException;
    }

    /// For the subject of a page.
    ///
    /// @throws ProblemException when it does not exist or the request is wrong, so that asking again is useless
    public Reading<T> required() {
        if (failure().orElse(null) instanceof ProblemException known
                && known.status().is4xxClientError()) {
            throw known;
        }
        return this;
    }

    private Optional<Throwable> failure() {
        try {
            answer.join();
            return Optional.empty();
        } catch (CompletionException e) {
            return Optional.ofNullable(e.getCause());
        }
    }
}
