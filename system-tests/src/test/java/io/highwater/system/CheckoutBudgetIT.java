package io.highwater.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Checks the per-order counts that `load` prints against budgets. On a slow machine, idle work adds more per order,
/// but more orders share a cycle of the notification dispatcher. Each service's tests check the counts for one message.
@ExtendWith(PlatformLifecycle.class)
@Tag("full")
class CheckoutBudgetIT {
    private static final int ROUND_TRIPS = 151;
    private static final int TRANSACTIONS = 30;

    /// One query for each of an order's twelve batches, plus those of the sources' heartbeats.
    private static final int CATALOG_QUERIES = 14;

    /// Twelve transactions without shared batches need about 190 requests. ADR 25 lists them.
    private static final int REQUESTS = 210;

    /// The budgets include one `GET` of the order, which `load` does not send while it counts.
    private static final int ROUND_TRIPS_OF_A_GET = 4;

    /// The secured platform, which like the default platform runs without Connect.
    private final Platform platform = Platform.secured();

    @Test
    void anOrderStaysWithinItsBudgets() {
        // A hundred orders dilute the transactions of an hourly clean-up and of reading the metrics.
        var load = platform.runner(Duration.ofMinutes(8), "load", "--rate", "5", "--seconds", "20");

        var report = load.output();
        System.out.println(report);
        assertThat(load.exitCode()).as(report).isZero();
        assertThat(report).doesNotContain("Not counted");
        assertThat(count("round trips to PostgreSQL", report) + ROUND_TRIPS_OF_A_GET)
                .as(report)
                .isLessThanOrEqualTo(ROUND_TRIPS);
        assertThat(count("database transactions", report) + 1).as(report).isLessThanOrEqualTo(TRANSACTIONS);
        assertThat(count("the relay's catalog queries", report)).as(report).isLessThanOrEqualTo(CATALOG_QUERIES);
        if (platform.cluster() instanceof BundledBrokers) {
            assertThat(count("requests to the brokers", report)).as(report).isLessThanOrEqualTo(REQUESTS);
        }
    }

    private static double count(String what, String report) {
        var line = Pattern.compile("(?m)^" + what + " for an order +([0-9.]+)").matcher(report);
        assertThat(line.find()).as("%s in %s", what, report).isTrue();
        return Double.parseDouble(line.group(1));
    }
}
