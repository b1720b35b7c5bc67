package io.highwater.broker.compatibility.matrix;

import java.util.ArrayList;
import java.util.List;

/// One test case of the matrix: a tool, its arguments and input, and optionally the expected [Answer].
///
/// @param arguments the arguments, with placeholders such as `{work}`, `{data}` and `{bootstrap}`
/// @param input standard input, empty or lines that end in a line feed
/// @param repeatable whether the case is read-only and may be retried until earlier changes have taken effect
/// @param stated the expected answer given in the table; empty if Apache Kafka's is expected
/// @param difference why the stated answer differs from Apache Kafka's; empty if it does not, or is not compared
record Case(
        String name,
        String tool,
        List<String> arguments,
        String input,
        boolean repeatable,
        List<String> stated,
        String difference) {
    Case {
        arguments = List.copyOf(arguments);
        stated = List.copyOf(stated);
    }

    Case(String name, boolean repeatable, List<String> command) {
        this(name, command.getFirst(), command.subList(1, command.size()), "", repeatable, List.of(), "");
    }

    Case reading(String line) {
        return new Case(name, tool, arguments, input + line + "\n", repeatable, stated, difference);
    }

    Case answering(String line) {
        var lines = new ArrayList<>(stated);
        lines.add(line);
        return new Case(name, tool, arguments, input, repeatable, lines, difference);
    }

    Case differing(String reason) {
        return new Case(name, tool, arguments, input, repeatable, stated, reason);
    }

    /// Returns whether Apache Kafka's answer is needed, which is false for setup steps and fixed expectations.
    boolean asksReference() {
        return isQuestion() && (stated.isEmpty() || !difference.isEmpty());
    }

    private boolean isQuestion() {
        return tool.equals("ask")
                || tool.equals("in-session")
                || Tools.named(tool).isPresent();
    }

    /// Returns whether the order of the output lines is significant.
    boolean isOrdered() {
        return Tools.named(tool).map(Tools::isOrdered).orElse(false);
    }
}
