package io.highwater.broker.server.api;

import java.util.ArrayDeque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Estimates the size of an RE2 expression before it is compiled. RE2/J expands counted repetitions without a limit:
/// `((a{999}){999}){999}` would fill the heap.
final class PatternSize {
    private static final String CHARACTER = "(?>\\\\x\\{\\w*+}|\\\\x..|\\\\[0-7]{1,3}|\\\\.|.)";
    private static final String NAMED_CLASS = "\\\\[pP](?>\\{[\\w^]*+}|.)|\\\\[dDsSwW]";
    private static final String CLASS_ITEM =
            "(?>\\[:\\^?\\w++:]|%1$s|%2$s(?:-(?!])%2$s)?)".formatted(NAMED_CLASS, CHARACTER);

    private static final Pattern TOKEN = Pattern.compile(
            String.join(
                    "|",
                    "\\\\Q(?<quoted>.*?)(?:\\\\E|\\z)",
                    "(?<flags>\\(\\?[a-zA-Z-]*+\\))",
                    "\\{(?:\\d{1,4},)?(?<times>\\d{1,4}),?}",
                    "\\[\\^?+%1$s(?:(?!])%1$s)*+]?".formatted(CLASS_ITEM),
                    NAMED_CLASS,
                    CHARACTER),
            Pattern.DOTALL);

    private static final Pattern UNICODE_CLASS = Pattern.compile("\\\\[pP]");

    /// The size charged for a class such as `\pL`, whose range table is shared by its repetitions.
    private static final int UNICODE_CLASS_SIZE = 50;

    private PatternSize() {}

    /// Counts the characters, classes and operators of an expression with its repetitions expanded. Counting stops
    /// beyond [Integer#MAX_VALUE]; the result is meaningless for an invalid expression.
    static long of(String expression) {
        var groupStarts = new ArrayDeque<Long>();
        long size =
                UNICODE_CLASS_SIZE * UNICODE_CLASS.matcher(expression).results().count();
        long operandStart = size;
        for (Matcher token = TOKEN.matcher(expression); size < Integer.MAX_VALUE && token.find(); ) {
            String times = token.group("times");
            String quoted = token.group("quoted");
            if (times != null) {
                size += 1 + (size - operandStart) * Math.max(0, Integer.parseInt(times) - 1);
            } else if (quoted != null) {
                operandStart = quoted.isEmpty() ? operandStart : size;
                size += quoted.length();
            } else if (token.group("flags") == null) {
                switch (token.group()) {
                    case "(" -> groupStarts.push(size);
                    case ")" -> operandStart = groupStarts.isEmpty() ? size : groupStarts.pop();
                    case "*", "+", "?" -> {}
                    default -> operandStart = size;
                }
                size++;
            }
        }
        return size;
    }
}
