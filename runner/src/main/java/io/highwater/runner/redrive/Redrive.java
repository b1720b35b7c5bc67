package io.highwater.runner.redrive;

import io.highwater.kafka.AuditTopic;
import io.highwater.kafka.Scan;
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

/// Writes dead letters back to the topic they come from, once each, for services that are mended. A service that has
/// handled one before recognizes it by its id. The topic [#AUDIT] records what was written back, when, by which
/// operator and why.
public final class Redrive {
    static final String AUDIT = DeadLetterTopics.AUDIT;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration NOTES_KEPT = Duration.ofDays(365);

    private final Map<String, Object> cluster;
    private final PrintStream out;

    /// @param cluster client properties
    public Redrive(Map<String, Object> cluster, PrintStream out) {
        this.cluster = Map.copyOf(cluster);
        this.out = out;
    }

    /// Which dead letters to write back, and how.
    ///
    /// @param topic     that they come from
    /// @param text      only those that mention it; "" for all
    /// @param perSecond at most so many
    /// @param dryRun    only says what would be done
    /// @param reason    for the audit
    public record Request(String topic, String text, int perSecond, boolean dryRun, String reason) {}

    /// Returns 0 when every letter that was meant is on its way, or was before.
    public int run(Request request) throws InterruptedException {
        try {
            return redrive(request);
        } catch (ExecutionException e) {
            throw new PlatformException("the cluster does not do it: " + e.getCause(), e);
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

    /// Retention cannot do this: a letter whose note has expired would wait again.
    void trim(Instant before) throws InterruptedException {
        try (var admin = Admin.create(cluster);
                var consumer = scanner()) {
            new DeadLetterTopics(consumer, TIMEOUT).trim(admin, before);
        } catch (ExecutionException | KafkaException e) {
            out.printf("old notes stay in %s: %s%n", AUDIT, e.getMessage());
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
