package io.highwater.relay.run;

import io.highwater.relay.forwarding.BatchForwarder;
import io.highwater.relay.forwarding.Forwarder;
import io.highwater.relay.forwarding.ForwardingListener;
import io.highwater.relay.forwarding.ForwardingTimeouts;
import io.highwater.relay.forwarding.HeldRows;
import io.highwater.relay.forwarding.OffsetRecordFactory;
import io.highwater.relay.forwarding.OutboxEventRouter;
import io.highwater.relay.forwarding.QuarantineRecords;
import io.highwater.relay.forwarding.TransactionalForwarder;
import io.highwater.relay.lease.OwnershipCheck;
import io.highwater.relay.lease.SourceIdentity;
import io.highwater.relay.offset.OffsetFile;
import io.highwater.relay.offset.OffsetPartitioner;
import io.highwater.relay.offset.OffsetResolver;
import io.highwater.relay.offset.OffsetTopic;
import io.highwater.relay.source.DeliveryGuarantee;
import io.highwater.relay.source.KafkaClients;
import io.highwater.relay.source.RelaySettings;
import io.highwater.relay.source.RetainedTopics;
import io.highwater.relay.source.Source;
import io.highwater.relay.source.SourceNotReadyException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The producer and forwarder that send the rows of one engine run to the cluster. Each run has its own producer, so
/// that a failed run's buffered records are not sent later.
///
/// @param delivery either {@link DeliveryGuarantee#EXACTLY_ONCE} or {@link DeliveryGuarantee#AT_LEAST_ONCE}
/// @param forwarder creates the run's single forwarder
record KafkaSink(
        DeliveryGuarantee delivery,
        KafkaProducer<byte[], byte[]> producer,
        BiFunction<OutboxEventRouter, HeldRows, Forwarder> forwarder)
        implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KafkaSink.class);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(200);

    /// How long a crashed relay's open transaction blocks consumers, unless the relay is restarted or replaced
    /// first.
    private static final int TRANSACTION_TIMEOUT_MS = 15_000;
    /// Linger time, so that a broker gets a transaction's records together. The flush before the commit ends it
    /// early.
    private static final int UNTIL_COMMIT_MS = 100;

    /// Checks the cluster's capabilities, and reconciles the offset that the engine will read. Blocks for some
    /// seconds at most.
    ///
    /// @throws KafkaException if the cluster does not respond
    /// @throws IllegalStateException if the cluster cannot provide the configured guarantee
    /// @throws SourceNotReadyException if the source name belongs to another owner
    static KafkaSink open(
            Source source,
            RelaySettings settings,
            SourceIdentity owner,
            OwnershipCheck ownership,
            ForwardingListener listener)
            throws SourceNotReadyException {
        var client = KafkaClients.settings(settings);
        var file = OffsetFile.of(source, settings);
        var timeouts = new ForwardingTimeouts(settings.brokerPatience(), PROBE_INTERVAL);
        var topics = new AdminTopicLookup(settings);
        var quarantine = new QuarantineRecords(settings.quarantineTopic(), source.name());
        if (settings.delivery() != DeliveryGuarantee.AT_LEAST_ONCE) {
            var positions = new OffsetTopic(source, owner, client);
            var transactions =
                    transactions(source, settings, client, positions, new OffsetResolver(file, owner, ownership));
            if (transactions.isPresent()) {
                var producer = transactions.get();
                return new KafkaSink(
                        DeliveryGuarantee.EXACTLY_ONCE,
                        producer,
                        (router, held) -> new TransactionalForwarder(
                                producer,
                                besideRows(positions, producer),
                                router,
                                topics,
                                quarantine,
                                held,
                                listener,
                                timeouts));
            }
        }
        OffsetResolver.leaveCluster(file);
        var producer = new KafkaProducer<byte[], byte[]>(producerSettings(source, client));
        return new KafkaSink(
                DeliveryGuarantee.AT_LEAST_ONCE,
                producer,
                (router, held) -> new BatchForwarder(producer, router, topics, quarantine, held, listener, timeouts));
    }

    private static OffsetRecordFactory besideRows(OffsetTopic positions, KafkaProducer<byte[], byte[]> producer) {
        var placement = new OffsetPartitioner(producer::partitionsFor);
        return (event, sent) ->
                positions.record(sent.isEmpty() ? 0 : placement.beside(sent.getLast(), OffsetTopic.NAME), event);
    }

    /// Returns an initialized transactional producer, or empty if the cluster lacks or denies transactions.
    private static Optional<KafkaProducer<byte[], byte[]>> transactions(
            Source source,
            RelaySettings settings,
            Map<String, Object> client,
            OffsetTopic positions,
            OffsetResolver agreed)
            throws SourceNotReadyException {
        try (var admin = KafkaClients.admin(settings)) {
            // Check before fencing, which would end the run of the name's owner.
            if (agreed.isNewcomer() && positions.exists(admin)) {
                agreed.checkAgainst(
                        positions.read(admin, IsolationLevel.READ_UNCOMMITTED).claim());
            }
            // Fencing fails clearly on a cluster without transactions, which a producer would not.
            admin.fenceProducers(List.of(transactionalId(source))).all().get();
            positions.create(admin);
            var producer = transactional(source, client);
            settle(agreed, positions, admin, producer);
            return Optional.of(producer);
        } catch (ExecutionException | KafkaException failed) {
            var reason = permanentReason(failed instanceof ExecutionException ? failed.getCause() : failed)
                    .orElseThrow(() -> new KafkaException(KafkaClients.complaint(settings, failed), failed));
            if (settings.delivery() == DeliveryGuarantee.EXACTLY_ONCE) {
                throw new IllegalStateException(
                        "highwater.relay.delivery is exactly-once, but %s; with auto the relay sends at least once"
                                .formatted(reason),
                        failed);
            }
            LOG.atInfo().addKeyValue("source", source.name()).log("{}: sends at least once: {}", source.name(), reason);
            return Optional.empty();
        } catch (InterruptedException stopped) {
            throw new InterruptException(stopped);
        }
    }

    /// Returns why transactions are permanently unavailable, or empty if a retry may succeed.
    private static Optional<String> permanentReason(@Nullable Throwable failure) {
        return switch (failure) {
            case UnsupportedVersionException _ -> Optional.of("the cluster has no transactions");
            case AuthorizationException forbidden ->
                Optional.of("the cluster forbids this user transactions or their topic (%s)"
                        .formatted(forbidden.getMessage()));
            case Throwable refused
            when RetainedTopics.isAboutSettings(refused) ->
                Optional.of("the cluster refuses the compacted topic %s (%s)"
                        .formatted(OffsetTopic.NAME, refused.getMessage()));
            case null, default -> Optional.empty();
        };
    }

    private static KafkaProducer<byte[], byte[]> transactional(Source source, Map<String, Object> client) {
        var settings = producerSettings(source, client);
        settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, transactionalId(source));
        settings.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, TRANSACTION_TIMEOUT_MS);
        settings.put(ProducerConfig.LINGER_MS_CONFIG, UNTIL_COMMIT_MS);
        return new KafkaProducer<>(settings);
    }

    private static String transactionalId(Source source) {
        return "outbox-relay-" + source.name();
    }

    private static void settle(
            OffsetResolver agreed, OffsetTopic positions, Admin admin, KafkaProducer<byte[], byte[]> producer)
            throws SourceNotReadyException, ExecutionException, InterruptedException {
        var settled = false;
        try {
            producer.initTransactions();
            var clusterId = admin.describeCluster().clusterId().get();
            var stored = positions.read(admin, IsolationLevel.READ_COMMITTED);
            agreed.checkAgainst(stored.claim());
            agreed.settle(ByteBuffer.wrap(positions.key()), clusterId, positions.continueFrom(stored, producer));
            settled = true;
        } finally {
            if (!settled) {
                producer.close(Duration.ZERO);
            }
        }
    }

    private static Map<String, Object> producerSettings(Source source, Map<String, Object> client) {
        var settings = new HashMap<>(client);
        settings.put(ProducerConfig.CLIENT_ID_CONFIG, "relay-" + source.name());
        settings.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        settings.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        // Unlimited, because expiring a record while later ones of its key are sent would break their order.
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, Integer.MAX_VALUE);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, 5_000);
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        settings.putIfAbsent(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, "10000");
        settings.putIfAbsent(ProducerConfig.BUFFER_MEMORY_CONFIG, Integer.toString(8 * 1024 * 1024));
        return settings;
    }

    /// Discards buffered records. They belong to an unconfirmed batch, which the next run rereads.
    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
