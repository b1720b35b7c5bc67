package io.highwater.runner.shop.reconcile;

import io.highwater.ledger.LedgerJson;
import io.highwater.ledger.SagaRepair;
import io.highwater.runner.shop.reconcile.rules.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/// An ordered list of repairs in a file, so that exactly those shown to the operator are sent. Not thread-safe.
final class RepairPlan {
    private final Path file;
    private long size;

    /// A checksum of the repairs, excluding saga retries, which could recur in every round.
    private long checksum;

    /// @param refusal the reason why the last attempt was rejected; empty before the first attempt
    record Step(Subject subject, String ledger, JsonNode repair, Map<String, Instant> expectedSetAt, String refusal) {
        Step refused(String why) {
            return new Step(subject, ledger, repair, expectedSetAt, why);
        }

        boolean isRetry() {
            return repair.path("action").asString("").equals(SagaRepair.Action.RETRY.name());
        }
    }

    interface Visitor {
        void visit(Step step) throws InterruptedException;
    }

    RepairPlan(TempFolder folder) throws IOException {
        file = folder.newFile();
    }

    long size() {
        return size;
    }

    /// Returns whether this plan has repairs other than saga retries, and they differ from the rejected ones.
    boolean hasNewsAfter(RepairPlan refused) {
        return checksum != 0 && checksum != refused.checksum;
    }

    void add(Step step) {
        try {
            Files.writeString(file, LedgerJson.MAPPER.writeValueAsString(step) + "\n", StandardOpenOption.APPEND);
            size++;
            checksum += step.isRetry() ? 0 : step.repair().toString().hashCode();
        } catch (IOException e) {
            throw TempFolder.failure(e);
        }
    }

    void forEach(Visitor visitor) throws IOException, InterruptedException {
        try (var lines = Files.newBufferedReader(file)) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                visitor.visit(LedgerJson.MAPPER.readValue(line, Step.class));
            }
        }
    }
}
