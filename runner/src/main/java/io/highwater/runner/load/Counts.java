package io.highwater.runner.load;

import io.highwater.runner.workload.Wording;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Reports operation counts per unit of work. Unlike timings, they are the same on any machine that sustains the rate.
/// They include the processes' background activity.
///
/// @param units the number of units done between the two samples
record Counts(ResourceUsage before, ResourceUsage after, int units, Wording wording) {
    void print(PrintStream out) {
        var roundTrips = new TreeMap<String, Long>();
        var transactions = new TreeMap<String, Long>();
        var catalogChecks = new TreeMap<String, Long>();
        var requests = new TreeMap<String, Long>();
        var switches = new TreeMap<String, Long>();
        var silent = new ArrayList<String>();
        after.byProcess().forEach((process, now) -> {
            var then = before.of(process);
            switches.put(process, now.switches().since(then.switches()));
            if (now.counters().isEmpty() || then.counters().isEmpty()) {
                silent.add(process);
                return;
            }
            var counted = now.counters().get().since(then.counters().get());
            roundTrips.put(process, counted.roundTrips());
            transactions.put(process, counted.transactions());
            catalogChecks.put(process, counted.catalogChecks());
            counted.requests().forEach((api, count) -> requests.merge(api, count, Long::sum));
        });
        print("round trips to PostgreSQL", roundTrips, out);
        print("database transactions", transactions, out);
        print("the relay's catalog queries", catalogChecks, out);
        print("requests to the brokers", requests, out);
        print("context switches", switches, out);
        if (!silent.isEmpty()) {
            out.printf("Not counted, because their metrics could not be read: %s%n", String.join(", ", silent));
        }
    }

    /// Prints nothing if the count is unavailable, as on another operating system or with an external cluster.
    private void print(String what, Map<String, Long> shares, PrintStream out) {
        var total = shares.values().stream().mapToLong(Long::longValue).sum();
        if (total == 0) {
            return;
        }
        var largestFirst = shares.entrySet().stream()
                .filter(share -> share.getValue() * 20 >= units) // omit shares that round to 0.0
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(share -> share.getKey() + " " + perUnit(share.getValue()))
                .collect(Collectors.joining(", "));
        out.printf("%-46s %10s   %s%n", what + " for " + wording.any(), perUnit(total), largestFirst);
    }

    private String perUnit(long count) {
        return String.format(Locale.ROOT, "%.1f", (double) count / units);
    }
}
