package io.highwater.broker.compatibility.matrix;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Parts of answers in which our broker may differ from Apache Kafka, each with its reason. Cases that differ as a
/// whole say so in their table. Nothing else may differ, and a difference that no case needs fails the build.
final class Differences {
    /// Users, tokens, groups of later protocols.
    private static final List<String> NOT_SPOKEN = List.of(
            "UnregisterController",
            "StreamsGroupHeartbeat",
            "StreamsGroupDescribe",
            "StreamsGroupTopologyDescriptionUpdate");

    /// In the answers of any node.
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
                    ",flush\\.mode=[\\w-]+|(?<=Configs: )flush\\.mode=[\\w-]+,?",
                    "",
                    "how appends become durable is a setting per topic that Kafka lacks"),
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

    /// What must be the same of an [Answer].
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

    /// Remembers which differences these answers need to be the same. Answers that are not the same anyway may need
    /// any.
    void compared(List<String> ours, List<String> reference) {
        if (!ours.equals(reference)) {
            notNeededYet.removeIf(difference -> {
                List<Difference> others =
                        all.stream().filter(other -> !other.equals(difference)).toList();
                return !without(ours, others).equals(without(reference, others));
            });
        }
    }

    /// Those that no answer has needed.
    List<String> gone() {
        return notNeededYet.stream().map(Difference::toString).toList();
    }

    /// @param part        what differs, in a line of an [Answer]
    /// @param replacement what is compared in its place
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
