package io.highwater.broker.simulation;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HexFormat;

/// Formats the outcome of a run; for a violation, with the replay command and the latest events.
final class Report {
    private Report() {}

    static String of(Simulation.Outcome outcome) {
        RuntimeException violation = outcome.violation();
        if (violation == null) {
            return "seed %s: %s records, %s events, fingerprint %s: nothing wrong"
                    .formatted(
                            outcome.seed(),
                            outcome.records(),
                            outcome.events(),
                            HexFormat.of().toHexDigits(outcome.fingerprint()));
        }
        var trace = new StringWriter();
        violation.printStackTrace(new PrintWriter(trace, true));
        return "seed %s: %s%nreplay: mvn -q -pl broker-node/simulation -am -Psimulate -DskipTests -Dsimulate=\"seed %s\" verify%nthe newest of what happened:%n%s%n%s"
                .formatted(
                        outcome.seed(),
                        violation.getMessage(),
                        outcome.seed(),
                        String.join(System.lineSeparator(), outcome.journal()),
                        trace);
    }
}
