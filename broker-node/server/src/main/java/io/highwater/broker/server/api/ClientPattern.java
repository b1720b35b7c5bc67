package io.highwater.broker.server.api;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A client's regular expression, for transactional ids (KIP-1152) or topics (KIP-848). Its syntax is RE2, which
/// matches in linear time. It must match a whole name.
public final class ClientPattern {
    /// RE2/J writes counted repetitions out and has no limit of its own: `((a{999}){999}){999}` would fill the heap.
    private static final int MAX_SIZE = 2_000;

    private static final Pattern REPETITION = Pattern.compile("(\\)|\\\\E)?\\{(?:\\d+,)?(\\d{1,4}),?\\}");

    private ClientPattern() {}

    /// Empty for an expression that is invalid or too large. Without an expression, every name matches.
    public static Optional<Predicate<String>> compile(@Nullable String expression) {
        if (expression == null || expression.isEmpty()) {
            return Optional.of(_ -> true);
        }
        return flaw(expression).isPresent() ? Optional.empty() : Optional.of(Pattern.compile(expression)::matches);
    }

    /// Why [#compile] refuses an expression.
    public static Optional<String> flaw(String expression) {
        if (isTooLarge(expression)) {
            return Optional.of("it has more than %s characters with its repetitions written out".formatted(MAX_SIZE));
        }
        try {
            Pattern.compile(expression);
            return Optional.empty();
        } catch (PatternSyntaxException e) {
            return Optional.of(e.getDescription());
        }
    }

    /// Errs on the safe side: a repeated group is taken to hold all the rest.
    private static boolean isTooLarge(String expression) {
        long size = expression.length();
        for (Matcher found = REPETITION.matcher(expression); size <= MAX_SIZE && found.find(); ) {
            int times = Math.max(1, Integer.parseInt(found.group(2)));
            size = found.group(1) == null ? size + times : size * times;
        }
        return size > MAX_SIZE;
    }
}
