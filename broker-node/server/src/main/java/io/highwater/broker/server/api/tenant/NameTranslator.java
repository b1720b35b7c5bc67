package io.highwater.broker.server.api.tenant;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.core.controller.image.TopicNames;
import io.highwater.broker.protocol.message.AlterConfigsRequest;
import io.highwater.broker.protocol.message.AlterConfigsResponse;
import io.highwater.broker.protocol.message.DescribeConfigsRequest;
import io.highwater.broker.protocol.message.DescribeConfigsResponse;
import io.highwater.broker.protocol.message.DescribeGroupsResponse;
import io.highwater.broker.protocol.message.FindCoordinatorRequest;
import io.highwater.broker.protocol.message.FindCoordinatorResponse;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.highwater.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import io.highwater.broker.protocol.message.JoinGroupResponse;
import io.highwater.broker.protocol.message.ListConfigResourcesResponse;
import io.highwater.broker.protocol.message.SyncGroupRequest;
import io.highwater.broker.protocol.message.SyncGroupResponse;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.protocol.wire.Namespace;
import io.highwater.broker.server.api.Entries;
import java.util.function.LongConsumer;

/// Translates the tenant names that Apache Kafka's message specifications do not mark, because their type depends on
/// another field or they are inside a byte array. The generated codecs translate all others. Modifies messages in
/// place.
///
/// @param memory is called with the number of bytes before they are allocated
record NameTranslator(Tenant tenant, LongConsumer memory) {
    void qualify(Message message) {
        switch (message) {
            case FindCoordinatorRequest request ->
                request.key(namespace().qualify(request.key()))
                        .coordinatorKeys()
                        .replaceAll(namespace()::qualify);
            case DescribeConfigsRequest request ->
                request.resources().forEach(one -> one.resourceName(qualify(one.resourceType(), one.resourceName())));
            case AlterConfigsRequest request ->
                request.resources().forEach(one -> one.resourceName(qualify(one.resourceType(), one.resourceName())));
            case IncrementalAlterConfigsRequest request ->
                request.resources().forEach(one -> one.resourceName(qualify(one.resourceType(), one.resourceName())));
            case JoinGroupRequest request ->
                request.protocols()
                        .forEach(one -> one.metadata(
                                ConsumerProtocolRewriter.subscription(one.metadata(), this::qualifyEmbedded)));
            case SyncGroupRequest request ->
                request.assignments()
                        .forEach(one -> one.assignment(
                                ConsumerProtocolRewriter.assignment(one.assignment(), this::qualifyEmbedded)));
            default -> {}
        }
    }

    private String qualify(byte resourceType, String name) {
        return switch (ConfigResource.Type.of(resourceType)) {
            case TOPIC -> namespace().qualifyTopic(name);
            case GROUP -> namespace().qualify(name);
            default -> name;
        };
    }

    /// Qualifies a topic name, unless it is too long to be valid: with a prefix it might overflow its field.
    private String qualifyEmbedded(String topic) {
        if (topic.length() > TopicNames.MAX_LENGTH) {
            return topic;
        }
        memory.accept(
                (long) ConsumerProtocolRewriter.COPIES * namespace().prefix().length());
        return namespace().qualifyTopic(topic);
    }

    void unqualify(Message message) {
        switch (message) {
            case FindCoordinatorResponse response ->
                response.coordinators().forEach(one -> one.key(unqualify(one.key())));
            case DescribeConfigsResponse response ->
                response.results(
                        Entries.lazily(response.results(), one -> one.resourceName(unqualify(one.resourceName()))));
            case AlterConfigsResponse response ->
                response.responses().forEach(one -> one.resourceName(unqualify(one.resourceName())));
            case IncrementalAlterConfigsResponse response ->
                response.responses().forEach(one -> one.resourceName(unqualify(one.resourceName())));
            case ListConfigResourcesResponse response ->
                response.configResources(response.configResources().stream()
                        .filter(one -> tenant.owns(
                                new ConfigResource(ConfigResource.Type.of(one.resourceType()), one.resourceName())))
                        .map(one -> one.resourceName(unqualify(one.resourceName())))
                        .toList());
            case JoinGroupResponse response ->
                response.members().forEach(one -> one.metadata(plainSubscription(one.metadata())));
            case SyncGroupResponse response -> response.assignment(plainAssignment(response.assignment()));
            case DescribeGroupsResponse response ->
                response.groups().stream()
                        .flatMap(group -> group.members().stream())
                        .forEach(one -> one.memberMetadata(plainSubscription(one.memberMetadata()))
                                .memberAssignment(plainAssignment(one.memberAssignment())));
            default -> {}
        }
    }

    /// Removes the namespace prefix. A name that was never qualified, such as a broker id, is returned unchanged.
    private String unqualify(String name) {
        return namespace().contains(name) ? namespace().unqualify(name) : name;
    }

    private byte[] plainSubscription(byte[] stored) {
        memory.accept(stored.length);
        return ConsumerProtocolRewriter.subscription(stored, this::unqualify);
    }

    private byte[] plainAssignment(byte[] stored) {
        memory.accept(stored.length);
        return ConsumerProtocolRewriter.assignment(stored, this::unqualify);
    }

    private Namespace namespace() {
        return tenant.namespace();
    }
}
