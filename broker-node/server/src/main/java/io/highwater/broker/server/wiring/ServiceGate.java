package io.highwater.broker.server.wiring;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.FetchRequest;
import io.highwater.broker.protocol.message.RequestHeader;
import io.highwater.broker.protocol.wire.MalformedMessageException;
import io.highwater.broker.protocol.wire.MessageReader;
import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.api.Dispatcher;
import io.highwater.broker.server.api.RefusedRequestException;
import io.highwater.broker.server.api.Reply;
import io.highwater.broker.server.runtime.quorum.RaftRequestHandler;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Gates requests during startup. A node must bind its ports before it can build its handlers, and must serve other
/// nodes before it can join them. It therefore first rejects all requests, and then only those of clients: without
/// topics and ACLs, it would wrongly report unknown topics or authorization failures.
public final class ServiceGate implements Dispatcher.Releasing {
    private static final Set<Short> BETWEEN_NODES = ids(
            ApiKey.API_VERSIONS,
            ApiKey.VOTE,
            ApiKey.BEGIN_QUORUM_EPOCH,
            ApiKey.END_QUORUM_EPOCH,
            ApiKey.DESCRIBE_QUORUM,
            ApiKey.FETCH_SNAPSHOT,
            ApiKey.BROKER_REGISTRATION,
            ApiKey.BROKER_HEARTBEAT,
            ApiKey.ALTER_PARTITION,
            ApiKey.ASSIGN_REPLICAS_TO_DIRS,
            ApiKey.ALLOCATE_PRODUCER_IDS,
            ApiKey.ADD_RAFT_VOTER,
            ApiKey.REMOVE_RAFT_VOTER,
            ApiKey.UPDATE_RAFT_VOTER,
            ApiKey.ENVELOPE);

    /// Limits fetches parsed here, before memory accounting. A larger one is retried once the node is in service.
    private static final int MAX_FETCH_BYTES = 256 * 1024;

    private volatile @Nullable Dispatcher handlers;
    private volatile boolean isOpen;

    private static Set<Short> ids(ApiKey... keys) {
        return Arrays.stream(keys).map(ApiKey::id).collect(Collectors.toUnmodifiableSet());
    }

    /// Starts serving the requests of other nodes.
    public void hearNodes(Dispatcher ready) {
        handlers = ready;
    }

    /// Starts serving clients.
    public void open() {
        isOpen = true;
    }

    @Override
    public CompletionStage<Reply> dispatch(ClientConnection connection, ByteBuf frame, Runnable releaseFrame) {
        if (!isOpen && !isFromANode(frame.slice())) {
            throw new RefusedRequestException("the node is still joining its cluster");
        }
        return handlers().dispatch(connection, frame, releaseFrame);
    }

    private static boolean isFromANode(ByteBuf frame) {
        short key = frame.getShort(0);
        return key == ApiKey.FETCH.id()
                ? frame.readableBytes() <= MAX_FETCH_BYTES && isFetchOfANode(frame)
                : BETWEEN_NODES.contains(key);
    }

    /// Whether a Fetch is from a node. A consumer's must not pass: it would treat an authorization error as fatal.
    private static boolean isFetchOfANode(ByteBuf frame) {
        short version = frame.getShort(Short.BYTES);
        if (version < FetchRequest.LOWEST_VERSION || version > FetchRequest.HIGHEST_VERSION) {
            return false;
        }
        try {
            var reader = new MessageReader(frame);
            RequestHeader.read(reader, ApiKey.FETCH.requestHeaderVersion(version));
            FetchRequest fetch = FetchRequest.read(reader, version);
            return RaftRequestHandler.isForQuorum(fetch)
                    || fetch.replicaState().replicaId() >= 0
                    || fetch.replicaId() >= 0;
        } catch (MalformedMessageException _) {
            return false;
        }
    }

    /// Dispatches a forwarded client request, because a controller may be active before its node is in service.
    public CompletionStage<Reply> passedOn(ClientConnection connection, ByteBuf frame) {
        return handlers().dispatch(connection, frame);
    }

    private Dispatcher handlers() {
        Dispatcher ready = handlers;
        if (ready == null) {
            throw new RefusedRequestException("the node is still starting");
        }
        return ready;
    }
}
