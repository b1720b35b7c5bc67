package io.highwater.runner.shop.reconcile.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.ledger.CreditEntry;
import io.highwater.ledger.LedgerType;
import io.highwater.ledger.LimitRepair;
import io.highwater.ledger.SetTimes;
import io.highwater.ledger.StockEntry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests limits and counts that were set by instances with different clocks.
class BalanceRulesTest {
    private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");
    private static final int ROUNDS = 500;

    private final Random random = new Random(1);
    private final Rules rules = new Rules(NOW, Map.of());

    @Test
    void aHealthyRowIsNoFindingWhateverPartOfItsSettingsTheLogHasInWhateverOrder() {
        for (int round = 0; round < ROUNDS; round++) {
            var all = requestsAfter(Instant.EPOCH, 6);
            var log = new ArrayList<>(all);
            log.removeIf(_ -> random.nextBoolean());
            Collections.shuffle(log, random);

            assertThat(check(log, all.getLast())).as("%s of %s", log, all).isEmpty();
        }
    }

    @Test
    void aRestoredRowGetsTheLastSettingEvenIfItsOwnHasExpired() {
        for (int round = 0; round < ROUNDS; round++) {
            var all = requestsAfter(Instant.EPOCH, 6);
            var restored = random.nextInt(5);
            var log = new ArrayList<>(all.subList(random.nextInt(restored + 2), 6));
            Collections.shuffle(log, random);

            assertThat(check(log, all.get(restored))).singleElement().satisfies(finding -> {
                assertThat(finding.repair()).contains(repairTo(all.getLast()));
                assertThat(finding.expectedSetAt())
                        .isEqualTo(Map.of("ann", all.get(restored).at()));
            });
        }
    }

    @Test
    void aRequestAfterTheRestoreHoldsBeforeAndAfterItReachesTheLog() {
        for (int round = 0; round < ROUNDS; round++) {
            var log = requestsAfter(Instant.EPOCH, 6);
            var later = requestsAfter(log.get(random.nextInt(5)).at(), 1).getFirst();

            assertThat(check(log, later)).isEmpty();
            log.add(later);
            assertThat(check(log, later)).isEmpty();
        }
    }

    @Test
    void settingsThatNameNoPreviousOneAreRepairedOnlyIfTheirOrderAndTimesAgree() {
        var first = unlinked(NOW, 0);
        var second = unlinked(NOW.plusSeconds(120), 500_000);

        assertThat(check(List.of(first, second), first).getFirst().repair()).contains(repairTo(second));
        assertThat(check(List.of(first, second), second)).isEmpty();
        assertThat(check(List.of(second, first), first)).isEmpty();
        assertForOperator(List.of(second, first), second);
    }

    @Test
    void aBackfilledSettingOfAnEarlierReleaseReplacesNoLaterOne() {
        var backfilled = unlinked(NOW, 1);
        var latest = requestsAfter(NOW, 1).getFirst();

        assertThat(check(List.of(unlinked(NOW.minusSeconds(1), 0), latest, backfilled), latest))
                .isEmpty();
    }

    @Test
    void anOperatorDecidesIfNothingShowsWhetherTheRowIsOlder() {
        var all = requestsAfter(Instant.EPOCH, 3);
        var afterAnotherRestore = new Setting(
                new UUID(1, 0),
                0,
                NOW.plusSeconds(3600),
                Optional.of(all.getFirst().at()),
                7);

        assertForOperator(List.of(unlinked(NOW, 500_000)), unlinked(NOW.minusSeconds(60), 0));
        assertForOperator(List.of(all.getLast()), all.getFirst());
        assertForOperator(List.of(all.getFirst(), all.getLast()), all.getFirst());
        assertForOperator(List.of(all.get(0), all.get(1), afterAnotherRestore), all.get(1));
    }

    @Test
    void aLostShipmentExpectsTheCountThatItsItemHasWithoutALaterRequest() {
        var counts = requestsAfter(Instant.EPOCH, 3);
        var lost = counts.getLast().at();
        rules.note(item("restored", counts, counts.getFirst().at()));
        rules.note(item(
                "recounted",
                counts,
                requestsAfter(counts.getFirst().at(), 1).getFirst().at()));
        rules.note(item("expired", List.of(counts.getLast()), counts.getFirst().at()));
        var movements = Stream.of("restored", "recounted", "expired")
                .map(sku -> new Movement(sku, lost))
                .toList();
        var order = new Evidence(new Subject(Subject.Kind.ORDER, "1"), List.of(), movements, List.of(), Map.of());

        assertThat(new OrderFacts(order, rules).countsBeforeMovement())
                .isEqualTo(Map.of(
                        "restored",
                        counts.getFirst().at(),
                        "recounted",
                        lost,
                        "expired",
                        counts.getFirst().at()));
    }

    private List<Setting> requestsAfter(Instant stored, int count) {
        var settings = new ArrayList<Setting>();
        var previous = stored;
        for (int i = 0; i < count; i++) {
            var at = SetTimes.next(previous, NOW.plus(random.nextLong(240_000_000), ChronoUnit.MICROS));
            settings.add(new Setting(new UUID(0, i), random.nextInt(2), at, Optional.of(previous), random.nextLong()));
            previous = at;
        }
        return settings;
    }

    private static Setting unlinked(Instant at, long value) {
        return new Setting(new UUID(0, value), 0, at, Optional.empty(), value);
    }

    private static LimitRepair repairTo(Setting limit) {
        return new LimitRepair("ann", limit.value(), limit.at());
    }

    private void assertForOperator(List<Setting> log, Setting stored) {
        assertThat(check(log, stored)).singleElement().satisfies(finding -> {
            assertThat(finding.reason())
                    .contains("may be lost", "has " + log.getLast().value());
            assertThat(finding.repair()).isEmpty();
        });
    }

    private List<Finding> check(List<Setting> log, Setting stored) {
        var credit = new CreditEntry("ann", stored.value(), stored.at(), 0, 0, 0, 0);
        var customer = new Subject(Subject.Kind.CUSTOMER, "ann");
        return rules.check(new Evidence(customer, List.of(), List.of(), log, Map.of(LedgerType.CREDITS, credit)));
    }

    private static Evidence item(String sku, List<Setting> log, Instant countedAt) {
        var stock = new StockEntry(sku, 0, countedAt, 0, 0, 0, 0);
        return new Evidence(
                new Subject(Subject.Kind.ITEM, sku), List.of(), List.of(), log, Map.of(LedgerType.STOCK, stock));
    }
}
