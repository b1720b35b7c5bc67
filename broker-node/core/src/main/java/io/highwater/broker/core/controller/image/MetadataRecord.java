package io.highwater.broker.core.controller.image;

import io.highwater.broker.protocol.metadata.BrokerRegistrationChangeRecord;
import io.highwater.broker.protocol.metadata.PartitionChangeRecord;
import io.highwater.broker.protocol.metadata.PartitionRecord;
import io.highwater.broker.protocol.metadata.RegisterBrokerRecord;
import io.highwater.broker.protocol.wire.ApiMessage;

/// One record of the metadata log.
///
/// @param version the schema version in which the message is written
public record MetadataRecord(ApiMessage message, short version) {
    /// The maximum number of partitions that one request may create, and of configs that it may change, because its
    /// records form one batch in the metadata log. Apache Kafka has the same limit.
    public static final int MAX_PER_BATCH = 10_000;

    /// Wraps a message whose record type has only version 0.
    public static MetadataRecord of(ApiMessage message) {
        return new MetadataRecord(message, (short) 0);
    }

    /// Returns this record in a version that every node can read that supports the given `metadata.version`.
    public MetadataRecord at(short metadataVersion) {
        var hasEligible = metadataVersion >= Features.WITH_ELIGIBLE_REPLICAS;
        var hasCordoned = metadataVersion >= Features.WITH_CORDONED_DIRECTORIES;
        return switch (message) {
            case PartitionRecord _, PartitionChangeRecord _ -> atMost(hasEligible ? 2 : 1);
            case RegisterBrokerRecord _ -> atMost(hasCordoned ? 4 : 3);
            case BrokerRegistrationChangeRecord _ -> atMost(hasCordoned ? 3 : 2);
            default -> this;
        };
    }

    private MetadataRecord atMost(int highest) {
        return version <= highest ? this : new MetadataRecord(message, (short) highest);
    }

    public short apiKey() {
        return message.apiKey();
    }
}
