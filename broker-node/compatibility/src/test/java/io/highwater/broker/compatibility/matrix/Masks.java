package io.highwater.broker.compatibility.matrix;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Masks output that differs between any two clusters, even of the same kind: addresses, directories, ids, times.
final class Masks {
    private static final List<Mask> EVERYWHERE = List.of(
            mask("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}", "<uuid>"),
            mask("console-consumer-\\d+", "console-consumer-<n>"),
            mask("(?<![A-Za-z0-9_.-])(?=[A-Za-z0-9_-]*[A-Z0-9])[A-Za-z0-9_-]{22}(?![A-Za-z0-9_(-])", "<id>"),
            mask("\\b20\\d\\d-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d:\\d\\d[.,]?\\d*Z?", "<date>"),
            mask("\\b1[6-9]\\d{11}\\b", "<time>"),
            mask("127\\.0\\.0\\.1:\\d+", "<address>"),
            // Printed in no defined order.
            mask("topicPartitions=[^)]+", "topicPartitions=<partitions>"),
            mask("set of voters \\[[^]]+]", "set of voters [<voters>]"),
            mask("clientId=adminclient-\\d+", "clientId=adminclient-<n>"),
            mask("(?m)^\\s+(at |\\.\\.\\. \\d+ more).*\\R?", ""),
            // Records of the same millisecond share a time index entry, so the entries depend on timing.
            mask("(?m)(^timestamp: <time> offset: \\d+\\R?)+", "timestamp: <time> offset: <n>\n"),
            mask("crc: \\d+", "crc: <crc>"),
            // The elected leader and the followers' current lag.
            mask("(LeaderId|MaxFollowerLag|MaxFollowerLagTimeMs):(\\s+)-?\\d+", "$1:$2<n>"),
            mask("(?m)^(\\d\\s+<id>\\s+\\d+\\s+)\\d+", "$1<lag>"),
            mask("(?m)^(\\d\\s+<id>.*\\s)(?:Leader|Follower)", "$1<voter>"),
            mask("producerId: \\d+", "producerId: <producer>"),
            // The metadata log grows with time and with every start.
            mask("(FinalizedVersionLevel: \\S+\\s+Epoch:) \\d+", "$1 <n>"),
            mask("(HighWatermark:|LeaderEpoch:|\\d\\s+<id>)\\s+\\d+", "$1 <n>"),
            // The performance tools print a line every five seconds.
            mask("(?m)(^\\d+ records sent, .*\\R?)+", "<n> records sent, <figures>\n"),
            mask("(?m)^<date>:\\d+, <date>.*", "<figures>"),
            mask("[ \\t]+", " "));

    private Masks() {}

    static String apply(Side side, String output) {
        String masked = output.replace(side.workDirectory().toString(), "<work>");
        for (Member member : side.members()) {
            masked = masked.replace(member.data().toString(), "<data>");
            for (String address : List.of(member.address(), member.controllerAddress())) {
                String port = port(address);
                masked = masked.replace(address, "<address>")
                        .replace("localhost:" + port, "<address>")
                        .replaceAll("\\b" + port + "\\b", "<port>");
            }
        }
        for (Mask mask : EVERYWHERE) {
            masked = mask.pattern.matcher(masked).replaceAll(mask.replacement);
        }
        return masked.lines().map(String::stripTrailing).collect(Collectors.joining("\n"));
    }

    private static String port(String address) {
        return address.substring(address.lastIndexOf(':') + 1);
    }

    private static Mask mask(String pattern, String replacement) {
        return new Mask(Pattern.compile(pattern), replacement);
    }

    private record Mask(Pattern pattern, String replacement) {}
}
