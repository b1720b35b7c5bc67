package io.highwater.console.reading;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// The asynchronously read content of a page section, or its error. Every method blocks until one is available.
public final class Reading<T> {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final CompletableFuture<T> answer;

    Reading(CompletableFuture<T> shared) {
        answer = shared.copy().orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /// Returns the content, or null if there is a [#problem]. Templates test for that null.
    public @Nullable T content() {
        return failure().isEmpty() ? answer.join() : null;
    }

    public T orElse(T other) {
        return Objects.requireNonNullElse(content(), other);
    }

    /// Returns the error message, or an empty string if there is [#content].
    public String problem() {
        return failure()
                .map(cause -> switch (cause) {
                    case ProblemException known -> String.valueOf(known.getMessage());
                    case TimeoutException _ -> "No answer yet. The console keeps asking.";
                    default -> "This cannot be shown. The console's log has the cause.";
                })
                .orElse("");
    }

    /// Whether the read timed out and may still complete. An open page keeps its current content meanwhile.
    public boolean isLate() {
        return failure().orElse(null) instanceof TimeoutException;
    }

    /// Checks the reading of a page's main resource.
    ///
    /// @throws ProblemException if the resource does not exist or the request is invalid, so a retry is pointless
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
