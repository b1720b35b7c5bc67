package io.highwater.insights.model;

/// The totals since the beginning of the source topic.
///
/// @param late the part of `sales` that arrived after its window's grace period, and is in no window
/// @param deadLetters the number of records that were dead-lettered instead of counted
/// @param unjoined the number of endings whose placement has not arrived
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
