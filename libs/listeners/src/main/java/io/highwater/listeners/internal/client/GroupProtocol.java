package io.highwater.listeners.internal.client;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses the group protocol of a new consumer: the consumer protocol (KIP-848) if the cluster supports it, because
/// other members then keep reading during a rebalance, and otherwise the classic protocol.
///
/// Thread-safety: any thread.
final class GroupProtocol {
    private static final Logger LOG = LoggerFactory.getLogger(GroupProtocol.class);
    private static final String CONSUMER = "consumer";
    private static final int TIMEOUT_MS = 5_000;

    /// Time for which a killed instance keeps its partitions. Under the consumer protocol, the brokers set it.
    private static final int CLASSIC_SESSION_MS = 10_000;

    /// Settings that disable the negotiation. The consumer protocol forbids the session timeout, heartbeat interval
    /// and assignment strategy, and locks a static member out after a crash.
    private static final List<String> CHOICES = List.of(
            ConsumerConfig.GROUP_PROTOCOL_CONFIG,
            ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG,
            ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG,
            ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
            ConsumerConfig.GROUP_INSTANCE_ID_CONFIG);

    private final Map<String, Object> adminSettings;
    private final Set<String> refusedGroups = ConcurrentHashMap.newKeySet();

    GroupProtocol(Map<String, Object> adminSettings) {
        this.adminSettings = adminSettings;
    }

    static boolean isConsumer(Map<String, Object> settings) {
        return CONSUMER.equalsIgnoreCase(String.valueOf(settings.get(ConsumerConfig.GROUP_PROTOCOL_CONFIG)));
    }

    /// Adds the protocol's settings to those of a consumer. May query the cluster, for five seconds at most.
    Map<String, Object> negotiate(Map<String, Object> given) {
        var settings = new HashMap<>(given);
        if (CHOICES.stream().noneMatch(given::containsKey)
                && !refusedGroups.contains(groupOf(given))
                && mayBeServed()) {
            settings.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, CONSUMER);
        } else if (!isConsumer(given)) {
            settings.putIfAbsent(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, CLASSIC_SESSION_MS);
        }
        return settings;
    }

    /// Switches the group's next consumers in this process to the classic protocol after a rejection. Brokers with
    /// the feature can still have the protocol disabled, or be unable to convert a group with classic members.
    void failed(Map<String, Object> settings, ApiException failure) {
        if (failure instanceof UnsupportedVersionException || failure instanceof GroupIdNotFoundException) {
            refusedGroups.add(groupOf(settings));
        }
    }

    private boolean mayBeServed() {
        try (var admin = Admin.create(adminSettings)) {
            var level = admin.describeFeatures(new DescribeFeaturesOptions().timeoutMs(TIMEOUT_MS))
                    .featureMetadata()
                    .get()
                    .finalizedFeatures()
                    .get("group.version");
            return level != null && level.maxVersionLevel() >= 1;
        } catch (ExecutionException e) {
            LOG.debug("could not query the cluster's features, so the consumer protocol is tried", e);
            return true;
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private static String groupOf(Map<String, Object> settings) {
        return String.valueOf(settings.get(ConsumerConfig.GROUP_ID_CONFIG));
    }
}
