package io.highwater.listeners.internal.topic;

import io.highwater.kafka.internal.ClusterProbe;
import io.highwater.kafka.internal.Complaint;
import io.highwater.outbox.OutageLog;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Waits indefinitely for a broker, creates an application's topics, and checks its authorization for them. Logs the
/// reason while it waits: no broker responds, the login is rejected, or an ACL is missing.
///
/// Thread-safety: none.
public final class TopicProvisioner {
    private static final Logger LOG = LoggerFactory.getLogger(TopicProvisioner.class);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    /// Number of timeouts that are not reported: a process that starts on a busy machine can cause them itself.
    private static final int TIMEOUTS_OF_A_START = 3;

    private final String cluster;
    private final Map<String, Object> adminSettings;
    private final RequiredTopics needed;
    private final DeadLetterRetention retention;
    private final AclCheck acls;
    private final OutageLog outages;
    private final MeterRegistry meters;
    private int timeouts;

    /// @param cluster the cluster's address, for log messages
    /// @param meters the registry for the counter `highwater.topics.recreated`
    public TopicProvisioner(
            String cluster,
            Map<String, Object> adminSettings,
            RequiredTopics needed,
            DeadLetterRetention retention,
            AclCheck acls,
            OutageLog outages,
            MeterRegistry meters) {
        this.cluster = cluster;
        this.adminSettings = impatient(adminSettings);
        this.needed = needed;
        this.retention = retention;
        needed.deadLetterTopics().forEach(retention::watch);
        this.acls = acls;
        this.outages = outages;
        this.meters = meters;
    }

    /// Blocks until every topic exists, and the application is authorized for it.
    public void await() throws InterruptedException {
        while (!needed.topics().isEmpty() && !isReady()) {
            Thread.sleep(PAUSE);
        }
        outages.up();
    }

    /// Recreates deleted topics with their settings, and logs an error, because their records are lost. Also checks
    /// the retention of the dead letters again.
    public void restoreDeleted() throws InterruptedException {
        if (needed.topics().isEmpty() && retention.isIdle()) {
            return;
        }
        try (var admin = Admin.create(adminSettings)) {
            for (var topic : createMissing(admin, needed.topics())) {
                meters.counter("highwater.topics.recreated", "topic", topic).increment();
                LOG.atError()
                        .addKeyValue("topic", topic)
                        .log("the topic {} was deleted; it exists again, without its records", topic);
            }
            retention.enforce(admin);
        } catch (ExecutionException | KafkaException e) {
            // A broker outage is reported through the consumers' connections.
            if (!(e.getCause() instanceof TimeoutException)) {
                LOG.atWarn().log("could not check the topics: {}", Complaint.of(e, cluster, protocol()));
            }
        }
    }

    /// Makes one attempt with a new client, as none can be created while the broker's host name does not resolve.
    private boolean isReady() throws InterruptedException {
        try (var admin = Admin.create(adminSettings)) {
            createMissing(admin, needed.topics());
            var missing = acls.missing(admin);
            if (missing.isPresent()) {
                outages.because(
                        "the cluster at %s denies this user the ACL %s. Grant it".formatted(cluster, missing.get()));
                return false;
            }
            retention.enforce(admin);
            return true;
        } catch (ExecutionException e) {
            // The metadata of a new topic takes a moment to reach all brokers, which is not worth reporting.
            if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                report(e);
            }
            return false;
        } catch (KafkaException e) {
            report(e);
            return false;
        }
    }

    /// Creates only the missing topics, so that existing ones need no ACL for creation. Returns the created names.
    static List<String> createMissing(Admin admin, Collection<NewTopic> topics)
            throws ExecutionException, InterruptedException {
        Set<String> there = admin.listTopics().names().get();
        var missing =
                topics.stream().filter(topic -> !there.contains(topic.name())).toList();
        var created = new ArrayList<String>();
        for (var creation : admin.createTopics(missing).values().entrySet()) {
            try {
                creation.getValue().get();
                created.add(creation.getKey());
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof TopicExistsException)) {
                    throw e;
                }
            }
        }
        return created;
    }

    private void report(Exception thrown) throws InterruptedException {
        Optional<String> complaint = new ClusterProbe(cluster, adminSettings).connectionComplaint();
        if (complaint.isEmpty() && thrown.getCause() instanceof TimeoutException && ++timeouts <= TIMEOUTS_OF_A_START) {
            return;
        }
        outages.because(complaint.orElseGet(() -> Complaint.of(thrown, cluster, protocol())));
    }

    private String protocol() {
        return String.valueOf(adminSettings.getOrDefault(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "PLAINTEXT"));
    }

    /// Returns admin client settings with short timeouts, so that the reason for a delay is reported promptly.
    public static Map<String, Object> impatient(Map<String, Object> settings) {
        var copy = new HashMap<>(settings);
        copy.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, 5_000);
        copy.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, 5_000);
        return copy;
    }
}
