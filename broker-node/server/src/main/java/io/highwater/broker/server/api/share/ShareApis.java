package io.highwater.broker.server.api.share;

import io.highwater.broker.core.group.GroupCoordinator;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.Handler;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.group.GroupOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Creates the share group handlers, and routes their requests to the group coordinator.
public final class ShareApis {
    private ShareApis() {}

    public static List<Handler<?, ?>> handlers(Node node) {
        GroupCoordinatorService groups = node.groups();
        var sessions = new ShareSessionCache(node);
        var all = new ArrayList<>(new StateApis(groups.shareGroups().states()).handlers());
        all.addAll(List.of(
                new ShareGroupHeartbeatHandler(groups),
                new ShareFetchHandler(node, sessions),
                new ShareAcknowledgeHandler(node, sessions),
                new ShareGroupDescribeHandler(groups),
                new DescribeShareGroupOffsetsHandler(groups, node.metadata()),
                new AlterShareGroupOffsetsHandler(groups, node.metadata()),
                new DeleteShareGroupOffsetsHandler(groups)));
        return all;
    }

    /// Returns the `errorMessage` for a response; null for `NONE`.
    static @Nullable String message(ErrorCode error) {
        return error == ErrorCode.NONE ? null : error.message();
    }

    /// Calls [GroupCoordinatorService#read], or rejects the request if share groups are disabled. Only a
    /// coordinator rejects it, because a starting node has no feature levels yet, and clients treat the error as
    /// fatal.
    static <T> CompletionStage<T> read(
            GroupCoordinatorService groups,
            String groupId,
            Function<GroupCoordinator, T> reading,
            Function<ErrorCode, T> refusal) {
        return groups.read(
                groupId,
                coordinator -> groups.shareGroups().configs().areServed()
                        ? reading.apply(coordinator)
                        : refusal.apply(ErrorCode.UNSUPPORTED_VERSION),
                refusal);
    }

    /// Calls [GroupCoordinatorService#ask], or rejects the request if share groups are disabled.
    static <R extends Message> CompletionStage<R> ask(
            GroupCoordinatorService groups,
            Call call,
            String groupId,
            GroupOperation question,
            Class<R> type,
            Function<ErrorCode, R> refusal) {
        return read(
                        groups,
                        groupId,
                        _ -> groups.ask(groupId, call.requester(), question, type, refusal),
                        error -> CompletableFuture.completedFuture(refusal.apply(error)))
                .thenCompose(Function.identity());
    }
}
