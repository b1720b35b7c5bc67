package io.highwater.broker.server.api.share;

import static io.highwater.broker.core.controller.security.AclOperation.READ;
import static io.highwater.broker.core.controller.security.ResourceType.GROUP;

import io.highwater.broker.core.controller.image.Tenant;
import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.runtime.Node;
import io.highwater.broker.settings.Settings;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The share sessions of this node, one for each member that fetches here. A session ends with its connection.
///
/// Thread-safety: any shard. Each session is accessed only on the shard of the connection that opened it.
final class ShareSessionCache {
    /// The session epoch that opens a session.
    static final int OPEN = 0;
    /// The session epoch that closes a session.
    static final int CLOSE = -1;

    /// The length of a UUID string.
    private static final int MAX_MEMBER_ID_LENGTH = 36;

    private final Node node;
    private final AtomicLong lastId = new AtomicLong();
    private final Map<Key, ShareSession> byMember = new ConcurrentHashMap<>();
    /// The sessions by connection id. Each set is accessed only on its connection's shard.
    private final Map<Long, Set<ShareSession>> byConnection = new ConcurrentHashMap<>();

    /// Identifies a session. An id that the request omits is the empty string.
    record Key(String groupId, String memberId) {
        static Key of(@Nullable String groupId, @Nullable String memberId) {
            return new Key(Objects.requireNonNullElse(groupId, ""), Objects.requireNonNullElse(memberId, ""));
        }
    }

    ShareSessionCache(Node node) {
        this.node = node;
    }

    static boolean isMemberId(String id) {
        return !id.isEmpty() && id.length() <= MAX_MEMBER_ID_LENGTH;
    }

    /// Checks that share groups are enabled, that the ids are valid, and that the client may read the group.
    ErrorCode check(Call call, Key key) {
        if (!node.groups().shareGroups().configs().areServed()) {
            return ErrorCode.UNSUPPORTED_VERSION;
        }
        if (key.groupId.isEmpty()) {
            return ErrorCode.INVALID_REQUEST;
        }
        if (!call.may(READ, GROUP, key.groupId)) {
            return ErrorCode.GROUP_AUTHORIZATION_FAILED;
        }
        return isMemberId(key.memberId) ? ErrorCode.NONE : ErrorCode.INVALID_REQUEST;
    }

    /// Opens a session, replacing the member's previous one. Empty if the session limit is reached.
    Optional<ShareSession> open(Call call, Key key) {
        if (!byMember.containsKey(key) && !hasSlot(call)) {
            return Optional.empty();
        }
        long connectionId = call.connection().id();
        boolean isFirst = !byConnection.containsKey(connectionId);
        Set<ShareSession> siblings = byConnection.computeIfAbsent(connectionId, _ -> new LinkedHashSet<>());
        var session = new ShareSession(node, lastId.incrementAndGet(), key.groupId, call, closed -> {
            byMember.remove(key, closed);
            siblings.remove(closed);
        });
        siblings.add(session);
        ShareSession former = byMember.put(key, session);
        if (former != null) {
            former.shard().run(former::close);
        }
        if (isFirst) {
            var _ = call.connection()
                    .closed()
                    .thenRunAsync(
                            () -> {
                                byConnection.remove(connectionId);
                                List.copyOf(siblings).forEach(ShareSession::close);
                            },
                            call.shard());
        }
        return Optional.of(session);
    }

    private boolean hasSlot(Call call) {
        int slots = node.groups().shareGroups().configs().live().get(Settings.SHARE_MAX_SESSIONS);
        return byMember.size() < slots
                && call.rights()
                        .tenant()
                        .map(tenant -> tenant.mayHold(slots, byMember.size() + 1L, sessionsOf(tenant) + 1))
                        .orElse(true);
    }

    private long sessionsOf(Tenant tenant) {
        return byMember.keySet().stream()
                .map(Key::groupId)
                .filter(tenant.namespace()::contains)
                .count();
    }

    /// Runs a request of an existing session, on the session's shard.
    <R> CompletionStage<R> resume(
            Key key, int epoch, Function<ShareSession, CompletionStage<R>> request, Function<ErrorCode, R> refusal) {
        ShareSession session = byMember.get(key);
        if (session == null) {
            return CompletableFuture.completedFuture(refusal.apply(ErrorCode.SHARE_SESSION_NOT_FOUND));
        }
        return session.shard().ask(() -> {
            ErrorCode error = session.advance(epoch);
            if (error != ErrorCode.NONE) {
                return CompletableFuture.completedFuture(refusal.apply(error));
            }
            CompletionStage<R> response = request.apply(session);
            if (epoch == CLOSE) {
                session.close();
            }
            return response;
        });
    }
}
