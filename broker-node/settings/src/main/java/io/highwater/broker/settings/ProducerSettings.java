package io.highwater.broker.settings;

import java.util.List;

/// Settings for idempotent producers, transactions and client quotas.
interface ProducerSettings {
    Section PRODUCERS = Section.of(Scope.READ_ONLY, "Producers");

    Setting<Integer> PRODUCER_ID_EXPIRATION_MS = PRODUCERS
            .integer("producer.id.expiration.ms", 86_400_000)
            .atLeast(1)
            .dynamic()
            .is("How long the sequence of a silent producer is remembered.");
    Setting<Integer> MAX_PRODUCERS_PER_BROKER = PRODUCERS
            .integer("highwater.max.producers.per.broker", 0)
            .atLeast(0)
            .is("Producers whose sequences a broker remembers at most, in all its partitions together. Beyond it, the"
                    + " topics with the most forget those that were silent longest. 0 derives it from the heap.");
    Setting<Integer> PRODUCER_ID_EXPIRATION_CHECK_MS = PRODUCERS
            .integer("producer.id.expiration.check.interval.ms", 600_000)
            .atLeast(1)
            .is("How often silent producers are looked for.");

    Section TRANSACTIONS = Section.of(Scope.READ_ONLY, "Transactions");

    Setting<Integer> TRANSACTIONAL_ID_EXPIRATION_MS = TRANSACTIONS
            .integer("transactional.id.expiration.ms", 604_800_000)
            .atLeast(1)
            .is("How long a silent transactional id is remembered.");
    Setting<Integer> TRANSACTION_MAX_TIMEOUT_MS = TRANSACTIONS
            .integer("transaction.max.timeout.ms", 900_000)
            .atLeast(1)
            .is("Longest timeout that a transaction may ask for.");
    Setting<Boolean> TRANSACTION_VERIFICATION = TRANSACTIONS
            .bool("transaction.partition.verification.enable", true)
            .dynamic()
            .is("Whether a partition is checked to be part of its transaction.");
    Setting<Integer> TRANSACTION_TIMEOUT_CHECK_MS = TRANSACTIONS
            .integer("transaction.abort.timed.out.transaction.cleanup.interval.ms", 10_000)
            .atLeast(1)
            .is("How often transactions that took too long are looked for.");
    Setting<Integer> TRANSACTIONAL_ID_EXPIRATION_CHECK_MS = TRANSACTIONS
            .integer("transaction.remove.expired.transaction.cleanup.interval.ms", 3_600_000)
            .atLeast(1)
            .is("How often expired transactional ids are looked for.");
    Setting<Integer> TRANSACTIONS_MIN_ISR = TRANSACTIONS
            .integer("transaction.state.log.min.isr", 2)
            .atLeast(1)
            .is("Replicas of the topic of transactions that must be in sync.");
    Setting<Integer> TRANSACTIONS_PARTITIONS = TRANSACTIONS
            .integer("transaction.state.log.num.partitions", 50)
            .atLeast(1)
            .is("Partitions of the topic of transactions.");
    Setting<Integer> TRANSACTIONS_REPLICATION_FACTOR = TRANSACTIONS
            .shortInteger("transaction.state.log.replication.factor", 1)
            .atLeast(1)
            .is("Replicas of the topic of transactions. In a cluster the default is that of the topic of offsets.");
    Setting<Integer> TRANSACTIONS_SEGMENT_BYTES = TRANSACTIONS
            .integer("transaction.state.log.segment.bytes", 104_857_600)
            .atLeast(1)
            .is("Segment size of the topic of transactions.");
    Setting<Integer> TRANSACTION_END_WAIT_MS = TRANSACTIONS
            .integer("add.partitions.to.txn.retry.backoff.max.ms", 100)
            .atLeast(0)
            .is("How long a request waits at the coordinator for the end of the transaction before it.");
    Setting<Long> TRANSACTIONS_MAX_BYTES = TRANSACTIONS
            .longInteger("highwater.transaction.state.max.bytes", 0)
            .atLeast(0)
            .is("Memory for the transactional ids of all coordinators. A user whose share of it is full gets no"
                    + " new ids. 0 is an eighth of the heap.");
    List<Setting<?>> TRANSACTIONS_UNSUPPORTED = List.of(
            TRANSACTIONS
                    .bool("transaction.two.phase.commit.enable", false)
                    .withoutEffect("no final version of the protocol can ask for it, as in Apache Kafka")
                    .is("Whether transactions may take part in a two-phase commit."),
            TRANSACTIONS
                    .integer("transaction.state.log.load.buffer.size", 5_242_880)
                    .atLeast(1)
                    .withoutEffect("coordinators are loaded in chunks of one size")
                    .is("Bytes that are read at a time when transactions are loaded."),
            TRANSACTIONS
                    .integer("add.partitions.to.txn.retry.backoff.ms", 20)
                    .atLeast(1)
                    .withoutEffect("a request goes on as soon as the transaction before it has ended")
                    .is("The wait before a partition is added to a transaction once more."));

    Section QUOTAS = Section.of(Scope.READ_ONLY, "Quotas");

    Setting<Integer> QUOTA_WINDOWS = QUOTAS.integer("quota.window.num", 11)
            .atLeast(1)
            .is("Windows over which the rates of clients are averaged.");
    Setting<Integer> QUOTA_WINDOW_SECONDS =
            QUOTAS.integer("quota.window.size.seconds", 1).atLeast(1).is("Length of such a window.");
    Setting<Integer> CONTROLLER_QUOTA_WINDOWS = QUOTAS.integer("controller.quota.window.num", 11)
            .atLeast(1)
            .is("Windows whose worth of partitions may be created at once.");
    Setting<Integer> CONTROLLER_QUOTA_WINDOW_SECONDS = QUOTAS.integer("controller.quota.window.size.seconds", 1)
            .atLeast(1)
            .is("Length of such a window; it belongs to the quota controller_mutation_rate.");
    List<Setting<?>> QUOTAS_UNSUPPORTED = List.of(QUOTAS.<String>define("client.quota.callback.class", Type.CLASS, null)
            .unavailable("plug-ins for quotas are not part of this version")
            .is("A class that decides about quotas."));
}
