package io.highwater.broker.server.metrics;

/// The per-second rates of a counter: its mean, and moving averages like the Unix load average.
record Rates(double total, double atSeconds, double oneMinute, double fiveMinutes, double fifteenMinutes) {
    /// The initial value, at node startup.
    static final Rates NONE = new Rates(0, 0, 0, 0, 0);

    /// @param nowSeconds the time since the node started; must be later than the previous reading
    Rates next(double totalNow, double nowSeconds) {
        double seconds = nowSeconds - atSeconds;
        double rate = Math.max(0, totalNow - total) / seconds;
        // The first reading has no previous average, so it gets the full weight.
        double minutes = atSeconds == 0 ? Double.POSITIVE_INFINITY : seconds / 60;
        return new Rates(
                totalNow,
                nowSeconds,
                rate + (oneMinute - rate) * Math.exp(-minutes),
                rate + (fiveMinutes - rate) * Math.exp(-minutes / 5),
                rate + (fifteenMinutes - rate) * Math.exp(-minutes / 15));
    }

    double mean() {
        return total / atSeconds;
    }
}
