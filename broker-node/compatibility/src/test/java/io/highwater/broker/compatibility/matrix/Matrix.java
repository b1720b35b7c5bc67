package io.highwater.broker.compatibility.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;

/// Runs the tables' cases on Highwater and compares each answer with the table's, or else with Apache Kafka's.
final class Matrix implements AutoCloseable {
    /// Retry timeout, long because a restarted node catches up slowly on a slow machine.
    private static final Duration SETTLING = Duration.ofSeconds(60);

    private final Player ours;
    private final Reference reference;
    private final Differences differences;

    Matrix(Side ours, Reference reference, Differences differences) {
        this.ours = new Player(ours);
        this.reference = reference;
        this.differences = differences;
    }

    /// Returns a test for each case of each table in the directory, and one for unused allowed differences.
    Stream<DynamicNode> tests(Path directory) throws IOException {
        Stream<DynamicNode> tables = Table.readAll(directory).stream()
                .map(table -> DynamicContainer.dynamicContainer(
                        table.name(),
                        table.cases().stream()
                                .map(asked -> DynamicTest.dynamicTest(
                                        asked.name(), () -> endsAsItShould(table.name(), asked)))));
        return Stream.concat(
                tables, Stream.of(DynamicTest.dynamicTest("every known difference is still there", this::noneIsGone)));
    }

    private void endsAsItShould(String table, Case asked) throws IOException, InterruptedException {
        Answers answers = settled(table, asked);
        List<String> expected = answers.expected(asked);
        if (asked.difference().isEmpty()) {
            differences.compared(answers.ours(), expected);
        }

        assertThat(differences.without(answers.ours())).as(asked.toString()).isEqualTo(differences.without(expected));
        if (!asked.difference().isEmpty()) {
            assertThat(differences.without(answers.ours()))
                    .as(
                            "'%s' ends as on Apache Kafka: remove the line '~ %s' and the answer from %s.cases",
                            asked.name(), asked.difference(), table)
                    .isNotEqualTo(differences.without(answers.reference()));
        }
    }

    /// Returns both brokers' answers. A read-only case is retried until it matches or times out, because some
    /// changes are applied shortly after they are acknowledged.
    private Answers settled(String table, Case asked) throws IOException, InterruptedException {
        long end = System.nanoTime() + SETTLING.toNanos();
        Answers answers = ask(table, asked);
        while (asked.repeatable() && !isAsExpected(answers, asked) && System.nanoTime() < end) {
            answers = ask(table, asked);
        }
        return answers;
    }

    private Answers ask(String table, Case asked) throws IOException, InterruptedException {
        return new Answers(ours.play(asked), reference.answer(table, asked));
    }

    private boolean isAsExpected(Answers answers, Case asked) {
        return differences.without(answers.ours()).equals(differences.without(answers.expected(asked)));
    }

    private void noneIsGone() {
        assertThat(differences.gone())
                .as("no case needs these any more: remove them from Differences")
                .isEmpty();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        ours.close();
        reference.close();
    }

    /// Highwater's and Apache Kafka's [Answer] to one case.
    private record Answers(List<String> ours, List<String> reference) {
        List<String> expected(Case asked) {
            return asked.stated().isEmpty() ? reference : asked.stated();
        }
    }
}
