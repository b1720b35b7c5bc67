package io.highwater.insights.projection;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One reading of the log from its beginning, with a group, changelogs and a folder of its own.
///
/// @param partitions    of the source topic when it began; its changelogs have as many
/// @param resized       whether that topic once had another number, so that a customer may be in several partitions
/// @param caughtUp      whether it has once reached the end of the log
/// @param missedOffsets how much retention deleted before it was read, at least
public record Generation(int number, int partitions, boolean resized, boolean caughtUp, long missedOffsets) {
    private static final String PREFIX = "order-insights-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d{1,9})(-[a-z]+-changelog)?");

    static String applicationId(int number) {
        return PREFIX + number;
    }

    /// The generation that a changelog or a folder belongs to.
    static Optional<Integer> numberIn(String name) {
        return Optional.of(NAME.matcher(name)).filter(Matcher::matches).map(found -> Integer.valueOf(found.group(1)));
    }

    Generation with(boolean caughtUp, long missedOffsets) {
        return new Generation(number, partitions, resized, caughtUp, missedOffsets);
    }

    /// Instances write without a lock, so a later record never takes anything back.
    Generation merge(Generation later) {
        return new Generation(
                number, partitions, resized, caughtUp || later.caughtUp, Math.max(missedOffsets, later.missedOffsets));
    }
}
