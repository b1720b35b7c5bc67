package io.highwater.runner.redrive;

import io.highwater.kafka.internal.AuditTopic;
import io.highwater.kafka.internal.Scan;
import io.highwater.kafka.redrive.DeadLetter;
import io.highwater.kafka.redrive.DeadLetterTopics;
import io.highwater.runner.PlatformException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Republishes dead letters to their original topic, once each, after a service is fixed. Services deduplicate those
/// already processed by id. The topic [#AUDIT] records what was redriven, when, by whom and why.
public final class Redrive {
    static final String AUDIT = DeadLetterTopics.AUDIT;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration NOTES_KEPT = Duration.ofDays(365);

    private final Map<String, Object> cluster;
    private final PrintStream out;

    /// @param cluster the Kafka client properties
    public Redrive(Map<String, Object> cluster, PrintStream out) {
        this.cluster = Map.copyOf(cluster);
        this.out = out;
    }

    /// The selection and options of a redrive.
    ///
    /// @param topic the original topic of the dead letters
    /// @param text a string that a dead letter must contain; empty for all
    /// @param perSecond the maximum number of records per second
    /// @param dryRun whether the records are only printed
    /// @param reason the reason stored in the audit topic
    public record Request(String topic, String text, int perSecond, boolean dryRun, String reason) {}

    /// Returns 0 if every selected dead letter is redriven, or was before; 1 if one has reached the redrive limit.
    public int run(Request request) throws InterruptedException {
        try {
            return redrive(request);
        } catch (ExecutionException e) {
            throw new PlatformException("the redrive has failed in the cluster: " + e.getCause(), e);
        }
    }

    private int redrive(Request request) throws InterruptedException, ExecutionException {
        var letters = waiting(request);
        var sent = 0;
        var left = 0;
        try (var producer = new KafkaProducer<>(cluster, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (var letter : letters) {

                out.println(letter.summary());
                if (letter.staysForGood()) {
                    out.printf("    stays: it was written back %s times and came again%n", letter.redrives());
                    left++;
                } else if (request.dryRun()) {
                    sent++;
                } else {
                    letter.writeBack(producer, System.getProperty("user.name"), request.reason());
                    sent++;
                    Thread.sleep(Duration.ofSeconds(1).dividedBy(request.perSecond()));
                }
            }
        }
        out.printf(
                "%s dead letters %s written back to %s%n",
                sent, request.dryRun() ? "would be" : "were", request.topic());
        if (!request.dryRun()) {
            trim(Instant.now().minus(NOTES_KEPT));
        }
        return left == 0 ? 0 : 1;
    }

    /// Deletes old audit records. Retention cannot, as an expired one would make its dead letter pending again.
    void trim(Instant before) throws InterruptedException {
        try (var admin = Admin.create(cluster);
                var consumer = scanner()) {
            new DeadLetterTopics(consumer, TIMEOUT).trim(admin, before);
        } catch (ExecutionException | KafkaException e) {
            out.printf("cannot delete old audit records from %s: %s%n", AUDIT, e.getMessage());
        }
    }

    private KafkaConsumer<byte[], byte[]> scanner() {
        var settings = new HashMap<>(cluster);
        settings.putAll(Scan.SETTINGS);
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    private List<DeadLetter> waiting(Request request) throws InterruptedException, ExecutionException {
        try (var admin = Admin.create(cluster);
                var consumer = scanner()) {
            var origins = DeadLetterTopics.origins(admin.listTopics().names().get());
            if (!origins.contains(request.topic())) {
                throw new PlatformException("'%s' has no dead letters; topics that have some: %s"
                        .formatted(request.topic(), String.join(", ", origins)));
            }
            if (!request.dryRun()) {
                AuditTopic.create(admin, AUDIT);
            }
            var letters = new ArrayList<DeadLetter>();
            if (!new DeadLetterTopics(consumer, TIMEOUT).visitWaiting(List.of(request.topic()), letters::add)) {
                throw new PlatformException(
                        "the dead letters could not be read in %s minutes".formatted(TIMEOUT.toMinutes()));
            }
            return letters.stream()
                    .filter(letter -> letter.mentions(request.text()))
                    .toList();
        }
    }
}
