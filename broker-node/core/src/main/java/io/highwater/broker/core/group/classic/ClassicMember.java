package io.highwater.broker.core.group.classic;

import io.highwater.broker.core.group.state.Caller;
import io.highwater.broker.protocol.message.DescribeGroupsResponse.DescribedGroupMember;
import io.highwater.broker.protocol.message.JoinGroupRequest;
import io.highwater.broker.protocol.message.JoinGroupRequest.JoinGroupRequestProtocol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One member of a classic group. Owned by its [ClassicGroup].
public final class ClassicMember {
    static final byte[] NO_ASSIGNMENT = new byte[0];

    /// Heap overhead of a member and its timer in bytes, excluding strings and protocols.
    private static final int BYTES = 600;

    private static final int PROTOCOL_BYTES = 100;

    private final String id;
    private final @Nullable String instanceId;
    private final String clientId;
    private final String clientHost;
    private int rebalanceTimeoutMs;
    private int sessionTimeoutMs;
    private List<JoinGroupRequestProtocol> protocols;
    private byte[] assignment = NO_ASSIGNMENT;
    private boolean isNew;
    private @Nullable PendingRequest join;
    private @Nullable PendingRequest sync;

    public ClassicMember(
            String id,
            @Nullable String instanceId,
            String clientId,
            String clientHost,
            int rebalanceTimeoutMs,
            int sessionTimeoutMs,
            List<JoinGroupRequestProtocol> protocols) {
        this.id = id;
        this.instanceId = instanceId;
        this.clientId = clientId;
        this.clientHost = clientHost;
        this.rebalanceTimeoutMs = rebalanceTimeoutMs;
        this.sessionTimeoutMs = sessionTimeoutMs;
        this.protocols = List.copyOf(protocols);
    }

    /// Creates a member from its JoinGroup request.
    static ClassicMember joining(String id, JoinGroupRequest request, Caller caller) {
        var member = new ClassicMember(
                id,
                request.groupInstanceId(),
                caller.clientId(),
                caller.clientHost(),
                rebalanceTimeoutMs(request, caller.version()),
                request.sessionTimeoutMs(),
                request.protocols());
        member.isNew = true;
        return member;
    }

    /// Returns a copy with a new member id and no pending requests, for a static member that has rejoined.
    ClassicMember renamed(String newId) {
        var member = new ClassicMember(
                newId, instanceId, clientId, clientHost, rebalanceTimeoutMs, sessionTimeoutMs, protocols);
        member.assignment = assignment;
        return member;
    }

    /// Returns the request's rebalance timeout, or its session timeout in version 0, which has none.
    public static int rebalanceTimeoutMs(JoinGroupRequest request, short version) {
        return version == 0 ? request.sessionTimeoutMs() : request.rebalanceTimeoutMs();
    }

    /// Updates the member from a repeated JoinGroup request.
    void update(List<JoinGroupRequestProtocol> newProtocols, int newRebalanceTimeoutMs, int newSessionTimeoutMs) {
        protocols = List.copyOf(newProtocols);
        rebalanceTimeoutMs = newRebalanceTimeoutMs;
        sessionTimeoutMs = newSessionTimeoutMs;
    }

    /// Returns the member's most preferred protocol among the candidates.
    Optional<String> vote(Set<String> candidates) {
        return protocols.stream()
                .map(JoinGroupRequestProtocol::name)
                .filter(candidates::contains)
                .findFirst();
    }

    boolean supports(String protocol) {
        return protocols.stream().anyMatch(p -> p.name().equals(protocol));
    }

    /// Returns the member's metadata for the protocol, or an empty array if it does not support the protocol.
    byte[] metadata(String protocol) {
        for (var candidate : protocols) {
            if (candidate.name().equals(protocol)) {
                return candidate.metadata();
            }
        }
        return NO_ASSIGNMENT;
    }

    /// Returns the size of the protocols' names and metadata, in bytes.
    static long metadataSize(List<JoinGroupRequestProtocol> protocols) {
        return protocols.stream()
                .mapToLong(protocol -> protocol.name().length() + protocol.metadata().length)
                .sum();
    }

    /// Estimates the member's heap usage in bytes.
    long bytes() {
        long characters = (long) id.length() + clientId.length() + (instanceId == null ? 0 : instanceId.length());
        return BYTES
                + 2 * characters
                + (long) PROTOCOL_BYTES * protocols.size()
                + metadataSize(protocols)
                + assignment.length;
    }

    /// Returns the heap size, as in [#bytes], of a pending member that has only an id.
    static long pendingBytes(String id) {
        return BYTES + 2L * id.length();
    }

    /// Whether the member awaits a join or sync response, and so need not send heartbeats. A new member is not
    /// excused, because a client that lost its first JoinGroup response rejoins with another id.
    boolean isExcusedFromHeartbeat() {
        return !isNew && (join != null || sync != null);
    }

    DescribedGroupMember describe() {
        return new DescribedGroupMember()
                .memberId(id)
                .groupInstanceId(instanceId)
                .clientId(clientId)
                .clientHost(clientHost)
                .memberAssignment(assignment);
    }

    /// Stores a pending JoinGroup request, and returns the one that it replaces.
    Optional<PendingRequest> awaitJoin(PendingRequest request) {
        var replaced = Optional.ofNullable(join);
        join = request;
        return replaced;
    }

    /// Stores a pending SyncGroup request, and returns the one that it replaces.
    Optional<PendingRequest> awaitSync(PendingRequest request) {
        var replaced = Optional.ofNullable(sync);
        sync = request;
        return replaced;
    }

    /// Removes and returns the pending JoinGroup request, to which the caller must respond.
    Optional<PendingRequest> takeJoin() {
        var waiting = Optional.ofNullable(join);
        join = null;
        return waiting;
    }

    /// Removes and returns the pending SyncGroup request, to which the caller must respond.
    Optional<PendingRequest> takeSync() {
        var waiting = Optional.ofNullable(sync);
        sync = null;
        return waiting;
    }

    boolean isAwaitingJoin() {
        return join != null;
    }

    boolean isAwaitingJoin(long token) {
        return join != null && join.token() == token;
    }

    boolean isStatic() {
        return instanceId != null;
    }

    void settle() {
        isNew = false;
    }

    public void assign(byte[] newAssignment) {
        assignment = newAssignment;
    }

    public String id() {
        return id;
    }

    public @Nullable String instanceId() {
        return instanceId;
    }

    public String clientId() {
        return clientId;
    }

    public String clientHost() {
        return clientHost;
    }

    public int rebalanceTimeoutMs() {
        return rebalanceTimeoutMs;
    }

    public int sessionTimeoutMs() {
        return sessionTimeoutMs;
    }

    public List<JoinGroupRequestProtocol> protocols() {
        return protocols;
    }

    public byte[] assignment() {
        return assignment;
    }
}
