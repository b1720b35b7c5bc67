package io.highwater.broker.compatibility.matrix;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The allowed differences from Apache Kafka's answers, each with its reason. A case that differs entirely declares
/// that in its table. Any other difference fails the build, and so does an entry that no case needs.
final class Differences {
    /// APIs that Highwater does not implement.
    private static final List<String> NOT_SPOKEN = List.of(
            "UnregisterController",
            "StreamsGroupHeartbeat",
            "StreamsGroupDescribe",
            "StreamsGroupTopologyDescriptionUpdate");

    /// Differences allowed in the answers of any node.
    private static final List<Difference> EVERYWHERE = List.of(
            new Difference(
                    "(org\\.apache\\.kafka\\.common\\.(?:errors\\.)?\\w+Exception)(: .*)?",
                    "$1: <why>",
                    "refusals are explained in sentences of our own; the kind of refusal must be the same"),
            new Difference(
                    "(Error while executing \\w+ command : ).*",
                    "$1<why>",
                    "the same sentences, where the log line that follows names the kind"));

    private static final List<Difference> ON_ONE_NODE = List.of(
            new Difference("^> highwater\\.share\\..*", "", "Kafka has no pause for released records"),
            new Difference(
                    "^> streams\\.assignor\\.name=.*",
                    "",
                    "its default comes from the streams group protocol, which is not part of this version"),
            new Difference(
                    "(Could not (?:upgrade \\S+ to \\d+|disable \\S+)\\.) .*",
                    "$1 <why>",
                    "they name the levels that each program can run"),
            new Difference(
                    "^> Feature: (?:kraft|streams)\\.version .*",
                    "",
                    "these protocols are not part of this version, or are not agreed on"),
            new Difference(
                    "(Feature: eligible\\.leader\\.replicas\\.version .* FinalizedVersionLevel:) \\d",
                    "$1 <level>",
                    "the recorded node began without them, because they would add a setting to every topic"),
            new Difference(
                    "(Feature: metadata\\.version SupportedMinVersion:) \\S+",
                    "$1 <version>",
                    "metadata from before there were log directories is not read"),
            new Difference(
                    "^> (flush\\.mode=|\\w+\\(name='flush\\.mode').*",
                    "",
                    "how appends become durable is a setting per topic that Kafka lacks"));

    private static final List<Difference> IN_A_CLUSTER = List.of(
            new Difference(
                    "(Unregister broker request for broker ID \\d+ failed: ).*",
                    "$1<why>",
                    "the same sentences, in the client's log"),
            new Difference(
                    "DYNAMIC_DEFAULT_BROKER_CONFIG:min\\.insync\\.replicas=\\d+, ",
                    "",
                    "Kafka copies the brokers' minimum into the metadata when it is told of eligible leader replicas;"
                            + " ours always know them"),
            new Difference(
                    "(\"directoryId\": \"<id>\", )?\"endpoints\": \\[\"\\w+://",
                    "\"endpoints\": [\"<listener>://",
                    "controllers need no listener of their own"));

    private final List<Difference> all;
    private final Set<Difference> notNeededYet;

    private Differences(Stream<Difference> all) {
        this.all = all.toList();
        this.notNeededYet = new LinkedHashSet<>(this.all);
    }

    static Differences onOneNode() {
        return new Differences(Stream.of(
                        EVERYWHERE.stream(),
                        ON_ONE_NODE.stream(),
                        NOT_SPOKEN.stream().map(Difference::notSpoken))
                .flatMap(some -> some));
    }

    static Differences inACluster() {
        return new Differences(Stream.concat(EVERYWHERE.stream(), IN_A_CLUSTER.stream()));
    }

    /// Returns the [Answer] with the allowed differences masked.
    List<String> without(List<String> answer) {
        return without(answer, all);
    }

    private static List<String> without(List<String> answer, List<Difference> differences) {
        var rest = new ArrayList<String>();
        for (String line : answer) {
            String left = line;
            for (Difference difference : differences) {
                left = difference.part.matcher(left).replaceAll(difference.replacement);
            }
            if (!left.isBlank()) {
                rest.add(left);
            }
        }
        return rest;
    }

    /// Marks the differences that are needed to make the two answers equal. Answers that stay unequal may mark any.
    void compared(List<String> ours, List<String> reference) {
        if (!ours.equals(reference)) {
            notNeededYet.removeIf(difference -> {
                List<Difference> others =
                        all.stream().filter(other -> !other.equals(difference)).toList();
                return !without(ours, others).equals(without(reference, others));
            });
        }
    }

    /// Returns the differences that no answer has needed.
    List<String> gone() {
        return notNeededYet.stream().map(Difference::toString).toList();
    }

    /// @param part pattern for the differing part of a line of an [Answer]
    /// @param replacement text that is compared in its place
    private record Difference(Pattern part, String replacement, String reason) {
        Difference(String part, String replacement, String reason) {
            this(Pattern.compile(part), replacement, reason);
        }

        static Difference notSpoken(String api) {
            return new Difference("^> " + api + "\\(\\d+\\): .*", "", api + " is not part of this version");
        }

        @Override
        public String toString() {
            return "%s (%s)".formatted(part, reason);
        }
    }
}
