package io.highwater.insights.model;

/// Everything since the beginning of the log.
///
/// @param late         the part of `sales` that came after the grace of its minute, and is in no minute
/// @param deadLetters  records that are in no number
/// @param unjoined     endings that wait for their placement
/// @param streamTimeMs the time of the newest event
public record Totals(Sales sales, Sales late, long deadLetters, long unjoined, long streamTimeMs) {
    public static final Totals NONE = new Totals(Sales.NONE, Sales.NONE, 0, 0, 0);
    public static final Totals DEAD_LETTER = new Totals(Sales.NONE, Sales.NONE, 1, 0, 0);

    public static Totals ofUnjoined(long change) {
        return new Totals(Sales.NONE, Sales.NONE, 0, change, 0);
    }

    public Totals plus(Totals other) {
        return new Totals(
                sales.plus(other.sales),
                late.plus(other.late),
                deadLetters + other.deadLetters,
                unjoined + other.unjoined,
                Math.max(streamTimeMs, other.streamTimeMs));
    }
}
