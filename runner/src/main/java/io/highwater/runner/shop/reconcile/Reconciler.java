package io.highwater.runner.shop.reconcile;

import io.highwater.ledger.LedgerJson;
import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.Addresses;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;

/// Lists the findings of a [Comparison], and repairs them if the operator confirms. It keeps no state: each repair is
/// one transaction in one service, and the next run finds the remaining ones. Not thread-safe.
public final class Reconciler {
    /// Sagas in a restored database keep running, and can cause new inconsistencies during the first repairs.
    private static final int MAX_ROUNDS = 3;

    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    private final Comparison comparison;
    private final LedgerClient ledgers;
    private final ProgressLines progress;
    private final Duration stalledAfter;
    private final PrintStream out;

    /// @param cluster the Kafka client properties
    /// @param stalledAfter how long an unfinished order may make no progress
    public Reconciler(Addresses services, Map<String, Object> cluster, Duration stalledAfter, PrintStream out) {
        this.comparison = new Comparison(services, cluster, out::println);
        this.ledgers = new LedgerClient(services);
        this.progress = new ProgressLines(out::println);
        this.stalledAfter = stalledAfter;
        this.out = out;
    }

    /// Lists the findings without repairing them. Returns 0 if there are none, otherwise 1.
    public int check() throws InterruptedException {
        return repair("", _ -> {
            out.println("'reconcile --repair' makes these repairs.");
            return false;
        });
    }

    /// Lists and repairs the findings. Returns 0 if a final check finds nothing, otherwise 1.
    ///
    /// @param reason the reason stored in each repair's audit entry
    /// @param agrees receives the number of listed repairs, and returns whether to apply them
    /// @throws PlatformException when a service or the cluster is down
    public int repair(String reason, LongPredicate agrees) throws InterruptedException {
        var hasBegun = false;
        try (var folder = new TempFolder()) {
            var refused = new RepairPlan(folder);
            for (int round = 0; ; round++) {
                var plan = new RepairPlan(folder);
                if (list(plan) == 0) {
                    return 0;
                }
                var hasNews = round == 0 ? plan.size() > 0 : plan.hasNewsAfter(refused);
                if (!hasNews || round == MAX_ROUNDS || !agrees.test(plan.size())) {
                    return 1;
                }
                ledgers.requireServices();
                hasBegun = true;
                progress.restart();
                refused = apply(plan, reason, folder);
                out.printf(
                        "%s repairs are made, and %s refused. Checking again.%n",
                        plan.size() - refused.size(), refused.size());
            }
        } catch (IOException e) {
            throw TempFolder.failure(e);
        } catch (PlatformException e) {
            throw new PlatformException(
                    e.getMessage()
                            + (hasBegun
                                    ? ". The repairs so far stay: run it again for the rest"
                                    : ". Nothing was repaired"),
                    e);
        }
    }

    /// Prints the findings, adds their repairs to the plan, and returns the number of findings.
    private long list(RepairPlan plan) throws InterruptedException {
        var count = new AtomicLong();
        var orders = comparison.run(stalledAfter, (subject, finding) -> {
            count.incrementAndGet();
            print(subject + ": " + finding.reason());
            print(finding.repair()
                    .map(repair ->
                            "    repair by %s: %s".formatted(finding.ledger().service(), repair.describe()))
                    .orElse("    the log cannot settle this"));
            finding.repair()
                    .ifPresent(repair -> plan.add(new RepairPlan.Step(
                            subject,
                            finding.ledger().name(),
                            LedgerJson.MAPPER.valueToTree(repair),
                            finding.expectedSetAt(),
                            "")));
        });
        out.printf(
                "%s orders checked: %s.%n",
                orders,
                count.get() == 0
                        ? "orders, sagas, payments and stock agree"
                        : "%s findings, %s of them with a repair. See docs/restore.md".formatted(count, plan.size()));
        return count.get();
    }

    /// Retries rejected repairs until none succeeds, because a shipment may need stock that a later repair frees.
    ///
    /// @return the repairs that remain rejected
    private RepairPlan apply(RepairPlan plan, String reason, TempFolder folder)
            throws IOException, InterruptedException {
        var refused = new RepairPlan(folder);
        progress.begin("of %s repairs sent".formatted(plan.size()));
        plan.forEach(step -> {
            ledgers.repair(step, reason).ifPresent(why -> refused.add(step.refused(why)));
            progress.advance();
        });
        if (refused.size() < plan.size()) {
            return apply(refused, reason, folder);
        }
        refused.forEach(step -> print("%s: the repair is refused: %s".formatted(step.subject(), step.refusal())));
        return refused;
    }

    private void print(String line) {
        out.println(CONTROL.matcher(line).replaceAll("?"));
    }
}
