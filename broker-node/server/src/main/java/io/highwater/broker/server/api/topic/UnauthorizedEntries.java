package io.highwater.broker.server.api.topic;

import io.highwater.broker.core.controller.image.ConfigResource;
import io.highwater.broker.core.controller.image.TenantKeys;
import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.core.controller.security.ResourceType;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.api.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Removes unauthorized entries from a request, so that the controller never sees them.
final class UnauthorizedEntries {
    private UnauthorizedEntries() {}

    /// Removes the unauthorized entries, and returns their error results.
    static <T, A> List<A> takeOut(List<T> entries, Predicate<T> isAllowed, Function<T, A> answer) {
        var answers = new ArrayList<A>();
        entries.removeIf(entry -> !isAllowed.test(entry) && answers.add(answer.apply(entry)));
        return answers;
    }

    /// Authorizes topic and group configs on their own resource, and all others on the cluster.
    static boolean mayConfigure(Call call, AclOperation operation, byte type, String name) {
        return switch (ConfigResource.Type.of(type)) {
            case TOPIC -> call.may(operation, ResourceType.TOPIC, name);
            case GROUP -> call.may(operation, ResourceType.GROUP, name);
            default -> call.rights().allow(operation);
        };
    }

    /// Authorizes a config change. Assigning a user to a tenant grants rights, so it needs `ALTER`, as ACLs do.
    static boolean mayChange(Call call, byte type, String name, Stream<String> keys) {
        return mayConfigure(call, AclOperation.ALTER_CONFIGS, type, name)
                && (keys.noneMatch(TenantKeys::contains) || call.rights().allow(AclOperation.ALTER));
    }

    /// Returns the error message for a denied change; null for brokers, as in Apache Kafka.
    static @Nullable String messageOfChange(byte type) {
        return switch (ConfigResource.Type.of(type)) {
            case BROKER, BROKER_LOGGER -> null;
            default -> error(type).message();
        };
    }

    /// Returns the error for a denial by [#mayConfigure].
    static ErrorCode error(byte type) {
        return switch (ConfigResource.Type.of(type)) {
            case TOPIC -> ErrorCode.TOPIC_AUTHORIZATION_FAILED;
            case GROUP -> ErrorCode.GROUP_AUTHORIZATION_FAILED;
            default -> ErrorCode.CLUSTER_AUTHORIZATION_FAILED;
        };
    }
}
