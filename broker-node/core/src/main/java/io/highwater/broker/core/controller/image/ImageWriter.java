package io.highwater.broker.core.controller.image;

import io.highwater.broker.protocol.metadata.ClientQuotaRecord;
import io.highwater.broker.protocol.metadata.ConfigRecord;
import io.highwater.broker.protocol.metadata.FeatureLevelRecord;
import io.highwater.broker.protocol.metadata.ProducerIdsRecord;
import io.highwater.broker.protocol.metadata.RegisterBrokerRecord;
import io.highwater.broker.protocol.metadata.TopicRecord;
import io.highwater.broker.protocol.wire.ApiMessage;
import java.util.ArrayList;
import java.util.List;

/// Writes an image as the shortest list of records that rebuilds it, for a snapshot.
public final class ImageWriter {
    private final List<MetadataRecord> records = new ArrayList<>();

    private final short metadataVersion;

    private ImageWriter(short metadataVersion) {
        this.metadataVersion = metadataVersion;
    }

    public static List<MetadataRecord> recordsOf(MetadataImage image) {
        var snapshot = new ImageWriter(Features.metadataVersion(image));
        image.features()
                .forEach((name, level) ->
                        snapshot.add(0, new FeatureLevelRecord().name(name).featureLevel(level)));
        image.brokers().values().forEach(broker -> snapshot.add(4, record(broker)));
        image.topics().forEach(snapshot::add);
        image.configs()
                .forEach((resource, values) -> values.forEach((name, value) -> snapshot.add(
                        0,
                        new ConfigRecord()
                                .resourceType(resource.type().id())
                                .resourceName(resource.name())
                                .name(name)
                                .value(value))));
        image.quotas()
                .all()
                .forEach((entity, values) -> values.forEach((key, value) -> snapshot.add(
                        0,
                        new ClientQuotaRecord()
                                .entity(entity.parts().stream()
                                        .map(QuotaEntity.Part::toRecordData)
                                        .toList())
                                .key(key)
                                .value(value))));
        if (image.nextProducerId() > 0) {
            snapshot.add(0, new ProducerIdsRecord().brokerId(-1).nextProducerId(image.nextProducerId()));
        }
        image.security().records().forEach(record -> snapshot.add(0, record));
        image.kept().all().forEach(record -> snapshot.add(0, record));
        return snapshot.records;
    }

    private void add(int version, ApiMessage message) {
        records.add(new MetadataRecord(message, (short) version).at(metadataVersion));
    }

    private void add(TopicImage topic) {
        add(0, new TopicRecord().name(topic.name()).topicId(topic.id()));
        topic.partitions().forEach(partition -> add(2, partition.record(topic.id())));
    }

    private static RegisterBrokerRecord record(BrokerImage broker) {
        var record = new RegisterBrokerRecord()
                .brokerId(broker.id())
                .brokerEpoch(broker.epoch())
                .incarnationId(broker.incarnationId())
                .rack(broker.rack().orElse(null))
                .fenced(broker.fenced())
                .inControlledShutdown(broker.inControlledShutdown())
                .logDirs(broker.logDirs())
                .cordonedLogDirs(broker.cordoned().isEmpty() ? null : broker.cordoned());
        broker.endpoints()
                .forEach(endpoint -> record.endPoints()
                        .add(new RegisterBrokerRecord.BrokerEndpoint()
                                .name(endpoint.listener())
                                .host(endpoint.host())
                                .port(endpoint.port())
                                .securityProtocol(endpoint.securityProtocol())));
        broker.features()
                .forEach((name, levels) -> record.features()
                        .add(new RegisterBrokerRecord.BrokerFeature()
                                .name(name)
                                .minSupportedVersion(levels.min())
                                .maxSupportedVersion(levels.max())));
        return record;
    }
}
