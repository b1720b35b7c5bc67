package io.highwater.runner.shop.reconcile;

import com.fasterxml.sort.IterableSorterException;
import io.highwater.ledger.Entry;
import io.highwater.ledger.LedgerPage;
import io.highwater.ledger.LedgerType;
import io.highwater.ledger.SagaEntry;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.shop.reconcile.rules.Evidence;
import io.highwater.runner.shop.reconcile.rules.Finding;
import io.highwater.runner.shop.reconcile.rules.Rules;
import io.highwater.runner.shop.reconcile.rules.Subject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Compares all ledgers with the log and with each other, while the platform runs. Read-only and not thread-safe.
public final class Comparison {
    private static final int SUSPECTS_AT_ONCE = 200;

    /// Roughly the number of changes in an order's lifetime. An order that is still changing counts as in progress.
    private static final int MAX_READS = 12;

    /// A grace period for a reply that arrived before its saga, and is parked until the orchestrator's next scan.
    private static final Duration SETTLING = Duration.ofSeconds(2);

    private final LedgerClient ledgers;
    private final LogReader log;
    private final ProgressLines progress;

    /// @param cluster the Kafka client properties
    public Comparison(Addresses services, Map<String, Object> cluster, Consumer<String> progressLines) {
        this.ledgers = new LedgerClient(services);
        this.progress = new ProgressLines(progressLines);
        this.log = new LogReader(cluster, progress);
    }

    /// Runs the comparison and returns the number of orders checked.
    ///
    /// @param stalledAfter how long an unfinished order may make no progress
    /// @throws PlatformException when a service or the cluster is down
    public long run(Duration stalledAfter, BiConsumer<Subject, Finding> findings) throws InterruptedException {
        ledgers.requireServices();
        progress.restart();
        var stalledBefore = Instant.now().minus(stalledAfter);
        try (var file = new EvidenceFile()) {
            log.readInto(file);
            var settledAt = Instant.now().plus(SETTLING);
            var rules = new Rules(stalledBefore, readLedgersInto(file));
            file.sort();
            return check(file, rules, settledAt, findings);
        } catch (IOException | IterableSorterException e) {
            throw TempFolder.failure(e);
        }
    }

    /// Adds all ledger entries to the file, and returns each ledger's `keptSince` time.
    private Map<LedgerType<?, ?>, Instant> readLedgersInto(EvidenceFile file) throws InterruptedException {
        var keptSince = new HashMap<LedgerType<?, ?>, Instant>();
        for (var kind : Subject.Kind.values()) {
            for (var ledger : kind.ledgers()) {
                progress.begin(ledger.name() + " read");
                var after = "";
                LedgerPage<? extends Entry> page;
                do {
                    page = ledgers.page(ledger, after);
                    for (var entry : page.items()) {
                        after = entry.key();
                        file.add(new Subject(kind, after), ledger, entry);
                        progress.advance();
                    }
                } while (page.items().size() == LedgerPage.MAX_ITEMS);
                keptSince.put(ledger, page.keptSince());
            }
        }
        return keptSince;
    }

    private long check(EvidenceFile file, Rules rules, Instant settledAt, BiConsumer<Subject, Finding> findings)
            throws InterruptedException {
        progress.begin("orders checked");
        long orders = 0;
        var next = file.next();
        while (next.isPresent()) {
            var suspects = new ArrayList<Evidence>();
            for (; next.isPresent() && suspects.size() < SUSPECTS_AT_ONCE; next = file.next()) {
                rules.note(next.get());
                next.filter(evidence -> !rules.check(evidence).isEmpty()).ifPresent(suspects::add);
                if (next.get().subject().kind() == Subject.Kind.ORDER) {
                    orders++;
                    progress.advance();
                }
            }
            if (suspects.stream().anyMatch(Comparison::hasRunningSaga)) {
                Thread.sleep(Duration.between(Instant.now(), settledAt));
            }
            confirm(suspects, rules, findings);
        }
        return orders;
    }

    private static boolean hasRunningSaga(Evidence evidence) {
        return evidence.entries().values().stream()
                .anyMatch(entry -> entry instanceof SagaEntry saga && !saga.hasEnded());
    }

    /// Rereads the suspects and reports their findings. An order's ledgers are read sequentially, so only two equal
    /// readings prove a consistent snapshot. A customer or an item has only one ledger.
    private void confirm(List<Evidence> suspects, Rules rules, BiConsumer<Subject, Finding> findings)
            throws InterruptedException {
        var left = suspects;
        for (int read = 0; read < MAX_READS && !left.isEmpty(); read++) {
            var entries = readAgain(left);
            var changed = new ArrayList<Evidence>();
            for (var before : left) {
                var now = before.with(entries.getOrDefault(before.subject(), Map.of()));
                var found = rules.check(now);
                if (now.equals(before) || now.subject().kind() != Subject.Kind.ORDER) {
                    found.forEach(finding -> findings.accept(now.subject(), finding));
                } else if (!found.isEmpty()) {
                    changed.add(now);
                }
            }
            left = changed;
        }
    }

    private Map<Subject, Map<LedgerType<?, ?>, Entry>> readAgain(List<Evidence> suspects) throws InterruptedException {
        var keys = suspects.stream()
                .map(Evidence::subject)
                .collect(Collectors.groupingBy(Subject::kind, Collectors.mapping(Subject::key, Collectors.toList())));
        var entries = new HashMap<Subject, Map<LedgerType<?, ?>, Entry>>();
        for (var ofKind : keys.entrySet()) {
            for (var ledger : ofKind.getKey().ledgers()) {
                for (var entry : ledgers.lookUp(ledger, ofKind.getValue())) {
                    entries.computeIfAbsent(new Subject(ofKind.getKey(), entry.key()), _ -> new HashMap<>())
                            .put(ledger, entry);
                }
            }
        }
        return entries;
    }
}
