package io.highwater.broker.compatibility.matrix;

import java.util.ArrayList;
import java.util.List;

/// One case of the matrix: a tool, its arguments, what it reads, and sometimes the answer.
///
/// @param arguments  as in the table; `{work}`, `{data}` and `{bootstrap}` stand for the places of the node at hand
/// @param input      standard input, empty or lines that end in a line feed
/// @param repeatable only reads, and may be asked again until what an earlier case changed has settled
/// @param stated     the answer where the table itself gives it; empty where Apache Kafka's is the expectation
/// @param difference why the stated answer is not Apache Kafka's; empty where it is, or does not matter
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

    /// Whether it matters what Apache Kafka answers: not for a step that prepares others, nor where the truth does not
    /// depend on a peer.
    boolean asksReference() {
        return isQuestion() && (stated.isEmpty() || !difference.isEmpty());
    }

    private boolean isQuestion() {
        return tool.equals("ask")
                || tool.equals("in-session")
                || Tools.named(tool).isPresent();
    }

    /// Whether the order of lines means something.
    boolean isOrdered() {
        return Tools.named(tool).map(Tools::isOrdered).orElse(false);
    }
}
