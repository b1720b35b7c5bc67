package io.highwater.listeners.internal.erasure;

import io.highwater.kafka.deadletter.DeadLetter;
import io.highwater.kafka.deadletter.DeadLetterId;
import io.highwater.kafka.deadletter.DeadLetterPurge;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.kafka.internal.Futures;
import io.highwater.kafka.internal.Scan;
import io.highwater.listeners.internal.client.DeadLetterClients;
import io.highwater.listeners.internal.handle.TenantScope;
import io.highwater.listeners.internal.redrive.LocalListeners;
import io.highwater.listeners.internal.topic.TopicProvisioner;
import io.highwater.outbox.LogText;
import io.highwater.outbox.internal.erasure.Eraser;
import io.highwater.outbox.internal.erasure.Findings;
import io.highwater.outbox.internal.message.EnvelopeReader;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// Deletes a key's dead letters of this application's groups, and reports how long the topics keep its records. Another
/// application's dead letters stay, because it may still need them.
///
/// Thread-safety: any thread.
public record DeadLetterEraser(
        LocalListeners listeners, Map<String, Object> connection, TenantScope tenants, InstantSource clock)
        implements Eraser {
    /// A deleted record's file is replaced within two segments of Kafka's default age, and a day for the purges.
    private static final Duration ON_DISK = Duration.ofDays(15);

    @Override
    public void erase(Set<String> keys, Findings findings) {
        var deadLetterTopics = listeners.everyDeadLetterTopic();
        deadLetterTopics.forEach(topic -> findings.inTopic(DeadLetterTopics.originOf(topic), null, "its retention"));
        if (findings.topics().isEmpty()) {
            return;
        }
        try (var clients = new DeadLetterClients(connection);
                var admin = Admin.create(TopicProvisioner.impatient(connection))) {
            var existing = Futures.get(admin.listTopics().names());
            for (var topic : deadLetterTopics) {
                if (existing.contains(topic)) {
                    erase(topic, keys, clients, admin, findings);
                }
            }
            findings.topics().stream().sorted().forEach(topic -> reportRetention(topic, admin, findings));
        } catch (KafkaException e) {
            findings.postponed("dead letters", "a repetition, after " + LogText.of(e));
        }
    }

    private void erase(String topic, Set<String> keys, DeadLetterClients clients, Admin admin, Findings findings) {
        var tenant = tenants.tenancy().current().get();
        var groups = listeners.groups();
        Predicate<DeadLetter> isOwn = letter -> belongsTo(keys, letter)
                && tenants.tenantOf(letter.original()).equals(tenant)
                && (letter.group().isEmpty() || groups.contains(letter.group()));
        // One without a tenant may be anybody's, so it is reported and not deleted.
        Predicate<DeadLetter> mayBeTenants =
                letter -> belongsTo(keys, letter) && List.of(tenant, "").contains(tenants.tenantOf(letter.original()));
        var before = count(clients.scan(), topic, mayBeTenants, isOwn);
        var after = before;
        if (before.own() > 0) {
            new DeadLetterPurge(clients.scan(), admin, clients.producer(), clock).run(topic, isOwn);
            findings.remains(
                    "the brokers' files of deleted dead letters",
                    clock.instant().plus(ON_DISK),
                    "time");
            after = count(clients.scan(), topic, mayBeTenants, isOwn); // Another purge may have copied one meanwhile.
        }
        findings.erased("dead letters", Math.max(0, before.own() - after.own()));
        if (after.own() > 0) {
            findings.postponed("%s dead letters in %s".formatted(after.own(), topic), "a repetition");
        }
        if (after.others() > 0) {
            findings.remains(
                    "%s dead letters in %s, of other groups or without a tenant".formatted(after.others(), topic),
                    null,
                    "an erasure in their applications, or a discard");
        }
    }

    private record Count(int own, int others) {}

    private static boolean belongsTo(Set<String> keys, DeadLetter letter) {
        return keys.contains(letter.key())
                || Stream.of("ce_subject", "ce_correlationid")
                        .flatMap(name -> EnvelopeReader.header(letter.record(), name).stream())
                        .anyMatch(keys::contains);
    }

    private static Count count(Scan scan, String topic, Predicate<DeadLetter> counts, Predicate<DeadLetter> isOwn) {
        var own = new HashSet<DeadLetterId>();
        var others = new HashSet<DeadLetterId>();
        var isComplete = DeadLetterTopics.visit(scan, topic, letter -> {
            if (counts.test(letter)) {
                (isOwn.test(letter) ? own : others).add(letter.id());
            }
        });
        if (!isComplete) {
            throw new TimeoutException(topic + " could not be read in time");
        }
        return new Count(own.size(), others.size());
    }

    /// A broker deletes a whole segment, once its last record has expired.
    private void reportRetention(String topic, Admin admin, Findings findings) {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Config config;
        try {
            config = Futures.get(admin.describeConfigs(List.of(resource)).all())
                    .values()
                    .iterator()
                    .next();
        } catch (AuthorizationException | UnknownTopicOrPartitionException _) {
            return; // The report names the topic without a time.
        }
        var retentionMs =
                Long.parseLong(config.get(TopicConfig.RETENTION_MS_CONFIG).value());
        var segmentMs = Long.parseLong(config.get(TopicConfig.SEGMENT_MS_CONFIG).value());
        if (!config.get(TopicConfig.CLEANUP_POLICY_CONFIG).value().contains(TopicConfig.CLEANUP_POLICY_DELETE)) {
            findings.inTopic(topic, null, "a tombstone for the key");
        } else if (retentionMs < 0) {
            findings.inTopic(topic, null, "a retention, which it lacks");
        } else {
            findings.inTopic(topic, clock.instant().plusMillis(retentionMs).plusMillis(segmentMs), "its retention");
        }
    }
}
