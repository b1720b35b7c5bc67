package io.highwater.broker.simulation;

import io.highwater.broker.protocol.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/// Checks the transaction outcomes reported to producers against what `read_committed` consumers see.
final class TransactionHistory {
    private final List<Transaction> transactions = new ArrayList<>();
    private final Map<String, Transaction> byValue = new HashMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();

    /// The progress of a transaction's commit.
    enum Commit {
        NOT_ASKED,
        ASKED,
        /// The commit was acknowledged, or a reader has seen one of its records.
        CERTAIN
    }

    /// One transaction of one producer.
    final class Transaction {
        private final int number = transactions.size();
        private final List<String> values = new ArrayList<>();
        private Commit commit = Commit.NOT_ASKED;

        /// Returns the transaction's number, which increases in the order in which transactions begin.
        int number() {
            return number;
        }

        String newValue() {
            String value = "t%s.%s".formatted(number, values.size());
            values.add(value);
            byValue.put(value, this);
            return value;
        }

        void reach(Commit reached) {
            commit = reached;
        }

        boolean isCommitted() {
            return commit == Commit.CERTAIN;
        }
    }

    Transaction begin() {
        var transaction = new Transaction();
        transactions.add(transaction);
        return transaction;
    }

    void wasAcknowledged(TopicPartition partition, long offset) {
        ends.merge(partition, offset + 1, Math::max);
    }

    /// Returns the offset after the last acknowledged record.
    long end(TopicPartition partition) {
        return ends.getOrDefault(partition, 0L);
    }

    void wasRead(String value) {
        Transaction transaction = byValue.get(value);
        if (transaction == null || transaction.commit == Commit.NOT_ASKED) {
            throw new Violation("%s was read, but its transaction is open or aborted".formatted(value));
        }
        transaction.reach(Commit.CERTAIN);
    }

    /// @param all every committed record of every partition
    void isComplete(List<String> all) {
        var found = new HashSet<String>();
        for (String value : all) {
            if (!found.add(value)) {
                throw new Violation("%s was committed twice".formatted(value));
            }
        }
        for (Transaction transaction : transactions) {
            if (transaction.isCommitted() && !found.containsAll(transaction.values)) {
                throw new Violation("a transaction is torn or lost: of %s there are %s"
                        .formatted(
                                transaction.values,
                                transaction.values.stream()
                                        .filter(found::contains)
                                        .toList()));
            }
        }
    }
}
