package io.highwater.broker.compatibility.matrix;

import io.highwater.broker.compatibility.tool.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Formats a tool's outcome for tables and recordings: `= 1` for a non-zero exit code, then `> ` before each line of
/// standard output and `! ` before each line of standard error. A successful call without output has no lines.
final class Answer {
    private static final String EXIT_CODE = "= ";
    private static final String OUT = "> ";
    private static final String ERR = "! ";

    private Answer() {}

    /// @param isOrdered whether the order of the output lines is significant
    static List<String> of(Side side, Outcome outcome, boolean isOrdered) {
        var answer = new ArrayList<String>();
        if (outcome.exitCode() != 0) {
            answer.add(EXIT_CODE + outcome.exitCode());
        }
        Stream<String> out = lines(side, outcome.out());
        (isOrdered ? out : out.sorted()).map(OUT::concat).forEach(answer::add);
        lines(side, outcome.err()).sorted().map(ERR::concat).forEach(answer::add);
        return List.copyOf(answer);
    }

    /// Returns whether a line of a table or recording is part of an answer.
    static boolean isPart(String line) {
        return Stream.of(EXIT_CODE, OUT, ERR).anyMatch(line::startsWith);
    }

    private static Stream<String> lines(Side side, String text) {
        return Masks.apply(side, text).lines().map(String::strip).filter(line -> !line.isEmpty());
    }
}
