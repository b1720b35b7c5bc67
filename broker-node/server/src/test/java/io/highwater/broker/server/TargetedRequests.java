package io.highwater.broker.server;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.protocol.message.DeleteTopicsRequest;
import io.highwater.broker.protocol.message.ShareAcknowledgeRequest;
import io.highwater.broker.protocol.wire.ApiMessage;
import io.highwater.broker.protocol.wire.UnsupportedFieldException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds requests of any API whose fields all refer to one target. Each list has one entry.
///
/// @param name the topic name, group id and transactional id
/// @param topicId zero to identify the topic by name where a request supports both
record TargetedRequests(String name, Uuid topicId, long producerId, String memberId) {
    private static final Pattern NAMES = Pattern.compile(
            "(?i)name|topic|key|coordinatorKeys|groups(Names)?|.*(topicName|groupId|transactionalId|resourceName)(s|Filter)?");
    private static final Pattern LEFT_OUT =
            Pattern.compile("forgottenTopicsData|acknowledgementBatches|.*Filters?|assignments|configs|cursor");

    /// Field values without which a request is rejected before its names are resolved.
    private static final Map<String, Object> VALUES = Map.ofEntries(
            Map.entry("acks", (short) -1),
            Map.entry("replicaId", -1),
            Map.entry("maxRecords", 1),
            Map.entry("partitionMaxBytes", 1_000),
            Map.entry("numPartitions", 1),
            Map.entry("replicationFactor", (short) 1),
            Map.entry("count", 2),
            Map.entry("offset", 1L),
            Map.entry("memberEpoch", 1),
            Map.entry("producerEpoch", (short) 0),
            Map.entry("sessionTimeoutMs", 30_000),
            Map.entry("transactionTimeoutMs", 60_000),
            Map.entry("protocolType", "consumer"),
            Map.entry("principal", "User:*"),
            Map.entry("host", "*"),
            Map.entry("principalFilter", "User:*"),
            Map.entry("hostFilter", "*"),
            Map.entry("resourceType", (byte) 2),
            Map.entry("resourceTypeFilter", (byte) 1),
            Map.entry("patternTypeFilter", (byte) 2),
            Map.entry("operation", (byte) 2),
            Map.entry("permissionType", (byte) 3));

    ApiMessage request(ApiKey key, short version) throws ReflectiveOperationException {
        var request = Class.forName("io.highwater.broker.protocol.message." + key.apiName() + "Request")
                .asSubclass(ApiMessage.class)
                .getConstructor()
                .newInstance();
        fill(request, () -> RawClient.frame(key, version, 0, request));
        if (request instanceof ShareAcknowledgeRequest acknowledgement) {
            // Sent in version order, these requests continue the session that ShareFetch has opened.
            var accepted = new ShareAcknowledgeRequest.AcknowledgementBatch().acknowledgeTypes(List.of((byte) 1));
            acknowledgement
                    .shareSessionEpoch(version)
                    .topics()
                    .getFirst()
                    .partitions()
                    .getFirst()
                    .acknowledgementBatches(List.of(accepted));
        }
        return request;
    }

    /// @param write serializes the request, and throws if it has a field that its version lacks
    private void fill(Object struct, Runnable write) throws ReflectiveOperationException {
        Class<?> type = struct.getClass();
        var setters = Stream.of(type.getMethods())
                .filter(method -> method.getParameterCount() == 1 && method.getReturnType() == type)
                .sorted(Comparator.comparing(Method::getName))
                .toList();
        for (Method setter : setters) {
            Type parameter = setter.getGenericParameterTypes()[0];
            boolean isList = parameter instanceof ParameterizedType;
            var element = (Class<?>)
                    (parameter instanceof ParameterizedType list ? list.getActualTypeArguments()[0] : parameter);
            Object value = value(setter.getName(), element);
            Object before = type.getMethod(setter.getName()).invoke(struct);
            if (value != null) {
                setter.invoke(struct, isList ? List.of(value) : value);
                try {
                    write.run();
                } catch (UnsupportedFieldException _) {
                    setter.invoke(struct, before);
                }
                if (element.isMemberClass()) {
                    fill(value, write);
                }
            }
        }
        if (struct instanceof DeleteTopicsRequest.DeleteTopicState topic && !topicId.equals(Uuid.ZERO)) {
            topic.name(null);
        }
    }

    /// Returns the value for a field, or null to keep its default.
    private @Nullable Object value(String field, Class<?> type) throws ReflectiveOperationException {
        if (VALUES.containsKey(field)) {
            return VALUES.get(field);
        }
        if (type == String.class && NAMES.matcher(field).matches()) {
            return name;
        }
        if (LEFT_OUT.matcher(field).matches()) {
            return null;
        }
        if (type.isMemberClass()) {
            return type.getConstructor().newInstance();
        }
        return switch (field) {
            case "topicId" -> topicId;
            case "producerId", "v3AndBelowProducerId" -> producerId;
            case "memberId" -> memberId;
            default -> type == Integer.class ? 0 : null;
        };
    }
}
