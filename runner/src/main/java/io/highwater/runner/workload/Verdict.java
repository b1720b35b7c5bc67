package io.highwater.runner.workload;

import java.io.PrintStream;
import java.util.List;

/// Whether a promise was kept.
///
/// @param complaints the violations found; empty if there are none
public record Verdict(String promise, List<String> complaints) {
    private static final int SHOWN = 10;

    /// Prints the verdicts, and returns the exit code: 0 only if every promise was kept.
    public static int report(List<Verdict> verdicts, PrintStream out) {
        for (Verdict verdict : verdicts) {
            List<String> complaints = verdict.complaints();
            out.printf("%-8s %s%n", complaints.isEmpty() ? "kept" : "BROKEN", verdict.promise());
            complaints.stream().limit(SHOWN).forEach(complaint -> out.println("           " + complaint));
            if (complaints.size() > SHOWN) {
                out.printf("           and %s more%n", complaints.size() - SHOWN);
            }
        }
        return verdicts.stream().allMatch(verdict -> verdict.complaints().isEmpty()) ? 0 : 1;
    }
}
