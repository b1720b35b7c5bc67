package io.highwater.broker.server.api;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A client's regular expression for transactional ids (KIP-1152) or topics (KIP-848). It uses RE2, which matches in
/// linear time, and must match the whole name.
public final class ClientPattern {
    /// Larger than any protocol string, so that only repetitions and Unicode classes can exceed it.
    private static final int MAX_SIZE = 40_000;

    /// Time limit for matching all names of one search.
    private static final Duration MAX_TIME = Duration.ofSeconds(30);

    private ClientPattern() {}

    /// Thrown when a search exceeds its time limit or overflows the stack.
    public static final class TooComplexException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public TooComplexException() {
            super("the regular expression is too complex", null, false, false);
        }
    }

    /// Compiles an expression; empty if it is invalid or too large. A null or empty one matches every name. Use the
    /// predicate for one search only; it may throw [TooComplexException].
    public static Optional<Predicate<String>> compile(@Nullable String expression) {
        if (expression == null || expression.isEmpty()) {
            return Optional.of(_ -> true);
        }
        return flaw(expression).isPresent() ? Optional.empty() : Optional.of(search(Pattern.compile(expression)));
    }

    /// Returns the reason why [#compile] rejects an expression, if any.
    public static Optional<String> flaw(String expression) {
        if (expression.length() > MAX_SIZE || PatternSize.of(expression) > MAX_SIZE) {
            return Optional.of("it has more than %s characters with its repetitions written out".formatted(MAX_SIZE));
        }
        try {
            // Some patterns compile, and overflow the stack only when matched.
            var _ = Pattern.matches(expression, "");
            return Optional.empty();
        } catch (PatternSyntaxException e) {
            return Optional.of(e.getDescription());
        } catch (StackOverflowError _) {
            return Optional.of("it is nested too deeply");
        }
    }

    private static Predicate<String> search(Pattern pattern) {
        long beginNs = System.nanoTime();
        return name -> {
            if (System.nanoTime() - beginNs > MAX_TIME.toNanos()) {
                throw new TooComplexException();
            }
            try {
                return pattern.matches(name);
            } catch (StackOverflowError _) {
                throw new TooComplexException();
            }
        };
    }
}
