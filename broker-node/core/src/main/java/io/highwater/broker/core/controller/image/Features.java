package io.highwater.broker.core.controller.image;

import io.highwater.broker.core.controller.image.BrokerImage.SupportedLevels;
import io.highwater.broker.protocol.message.BrokerRegistrationRequest;
import io.highwater.broker.protocol.metadata.FeatureLevelRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The features and feature levels that Highwater supports. The finalized levels of Apache Kafka's other features are
/// preserved but ignored.
public final class Features {
    /// The feature that determines the record format of the metadata log.
    public static final String METADATA = "metadata.version";

    /// The `metadata.version` level of a new cluster: Apache Kafka 4.4-IV2.
    public static final short METADATA_VERSION = 33;

    /// The feature that lets replicas outside the ISR stay eligible to lead (KIP-966).
    public static final String ELIGIBLE_LEADER_REPLICAS = "eligible.leader.replicas.version";

    /// The feature that selects the transaction protocol that clients may use (KIP-890).
    public static final String TRANSACTIONS = "transaction.version";

    /// The feature that enables the consumer protocol, in which the broker assigns partitions (KIP-848).
    public static final String GROUPS = "group.version";

    /// The feature that enables share groups (level 1, KIP-932) and their dead letters (level 2, KIP-1191).
    public static final String SHARES = "share.version";

    /// A registration-only feature, never finalized: the broker reports its logs of leaderless partitions.
    public static final String LOG_REPORTS = "highwater.log.reports";

    /// A registration-only feature, never finalized: the broker isolates tenants.
    public static final String TENANTS = "highwater.tenants";

    /// The first `metadata.version` with eligible leader replicas: Apache Kafka 4.0-IV1.
    public static final short WITH_ELIGIBLE_REPLICAS = 23;

    /// The first `metadata.version` with cordoned log directories: Apache Kafka 4.3-IV0.
    public static final short WITH_CORDONED_DIRECTORIES = 30;

    /// The first `metadata.version` that allows CIDR ranges in ACLs: Apache Kafka 4.4-IV1.
    public static final short WITH_ADDRESS_RANGES = 32;

    /// The first `metadata.version` with log directories: Apache Kafka 3.7-IV2.
    private static final short LOWEST = 17;

    private static final NavigableMap<String, SupportedLevels> SUPPORTED = new TreeMap<>(Map.of(
            METADATA,
            new SupportedLevels(LOWEST, METADATA_VERSION),
            ELIGIBLE_LEADER_REPLICAS,
            new SupportedLevels((short) 0, (short) 1),
            GROUPS,
            new SupportedLevels((short) 0, (short) 1),
            SHARES,
            new SupportedLevels((short) 0, (short) 2),
            TRANSACTIONS,
            new SupportedLevels((short) 0, (short) 2)));

    /// The only level that clusters of version 0.1 have finalized. They use eligible leader replicas regardless.
    private static final Map<String, Short> OF_VERSION_0_1 = Map.of(METADATA, (short) 30);

    private Features() {}

    /// Returns the supported levels by feature name.
    public static Map<String, SupportedLevels> supported() {
        return Map.copyOf(SUPPORTED);
    }

    /// Returns the features that a broker lists in its registration.
    public static List<BrokerRegistrationRequest.Feature> ofRegistration() {
        var features = new TreeMap<>(SUPPORTED);
        features.put(LOG_REPORTS, new SupportedLevels((short) 0, (short) 1));
        features.put(TENANTS, new SupportedLevels((short) 0, (short) 1));
        return features.entrySet().stream()
                .map(feature -> new BrokerRegistrationRequest.Feature()
                        .name(feature.getKey())
                        .minSupportedVersion(feature.getValue().min())
                        .maxSupportedVersion(feature.getValue().max()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /// Returns the cluster's finalized `metadata.version`.
    public static short metadataVersion(MetadataImage image) {
        return image.features().getOrDefault(METADATA, METADATA_VERSION);
    }

    /// Whether every broker supports cordoned log directories. Version 0.1 does not, regardless of the level.
    public static boolean hasCordonedDirectories(MetadataImage image) {
        return metadataVersion(image) >= WITH_CORDONED_DIRECTORIES
                && !image.features().equals(OF_VERSION_0_1);
    }

    /// Whether every broker can coordinate transactions and write their markers. Version 0.1 cannot.
    public static boolean hasTransactions(MetadataImage image) {
        return allKnow(image, TRANSACTIONS);
    }

    /// Whether the consumer protocol is enabled and every broker supports it.
    public static boolean hasConsumerGroups(MetadataImage image) {
        return image.features().containsKey(GROUPS) && allKnow(image, GROUPS);
    }

    /// Returns the level of [#SHARES], or 0 unless every broker supports share groups.
    public static int shareVersion(MetadataImage image) {
        return allKnow(image, SHARES) ? image.features().getOrDefault(SHARES, (short) 0) : 0;
    }

    private static boolean allKnow(MetadataImage image, String feature) {
        return supportedByAll(image).containsKey(feature);
    }

    /// Returns the records that finalize the feature levels of a new cluster.
    public static List<MetadataRecord> ofNewCluster() {
        return SUPPORTED.entrySet().stream()
                .map(feature -> record(feature.getKey(), feature.getValue().max()))
                .toList();
    }

    public static MetadataRecord record(String feature, short level) {
        return new MetadataRecord(new FeatureLevelRecord().name(feature).featureLevel(level), (short) 0);
    }

    /// Whether eligible leader replicas (ELR) are enabled.
    public static boolean keepsEligible(MetadataImage image) {
        return image.features().containsKey(ELIGIBLE_LEADER_REPLICAS)
                || image.features().equals(OF_VERSION_0_1);
    }

    /// Returns the records that enable features once a registration has replaced the last broker of an older
    /// version.
    ///
    /// A cluster of version 0.1 finalizes the feature for eligible leader replicas, because Apache Kafka would
    /// otherwise not elect them when it runs on the same data. Consumer groups and share groups are enabled only
    /// once, so that an administrator can disable them.
    public static List<MetadataRecord> missing(MetadataImage before, MetadataImage after) {
        var records = new ArrayList<MetadataRecord>();
        if (hasTransactions(after) && after.features().equals(OF_VERSION_0_1)) {
            records.addAll(List.of(record(ELIGIBLE_LEADER_REPLICAS, (short) 1), record(TRANSACTIONS, (short) 2)));
        }
        for (String feature : List.of(GROUPS, SHARES)) {
            if (!before.brokers().isEmpty()
                    && !allKnow(before, feature)
                    && allKnow(after, feature)
                    && !after.features().containsKey(feature)) {
                records.add(record(
                        feature, Objects.requireNonNull(SUPPORTED.get(feature)).max()));
            }
        }
        return records;
    }

    /// Returns why this version cannot run the cluster and how to fix that, or empty if it can.
    ///
    /// @param agreed the cluster's finalized feature levels
    public static Optional<String> obstacle(Map<String, Short> agreed) {
        short level = agreed.getOrDefault(METADATA, LOWEST);
        if (level > METADATA_VERSION) {
            return Optional.of(
                    "the cluster uses metadata.version %s, and this version of the program knows %s at most; start a newer one, or lower the level with 'kafka-features.sh downgrade --metadata' while the program that wrote the folder runs; the folder stays as it is"
                            .formatted(level, METADATA_VERSION));
        }
        return level < LOWEST
                ? Optional.of(
                        "the cluster uses metadata.version %s, and this program needs %s (Apache Kafka 3.7) at least; raise the level with 'kafka-features.sh upgrade --release-version 4.0' while the program that wrote the folder runs; the folder stays as it is"
                                .formatted(level, LOWEST))
                : Optional.empty();
    }

    /// Returns the levels that all brokers support. A feature that any broker lacks cannot be used.
    static NavigableMap<String, SupportedLevels> supportedByAll(MetadataImage image) {
        var common = new TreeMap<String, SupportedLevels>();
        var first = true;
        for (var broker : image.brokers().values()) {
            if (first) {
                common.putAll(broker.features());
                first = false;
            } else {
                common.keySet().retainAll(broker.features().keySet());
                common.replaceAll((name, levels) -> intersection(levels, broker, name));
            }
        }
        common.remove(LOG_REPORTS);
        common.remove(TENANTS);
        return common;
    }

    private static SupportedLevels intersection(SupportedLevels levels, BrokerImage broker, String name) {
        var other = broker.features().getOrDefault(name, levels);
        return new SupportedLevels(
                (short) Math.max(levels.min(), other.min()), (short) Math.min(levels.max(), other.max()));
    }
}
