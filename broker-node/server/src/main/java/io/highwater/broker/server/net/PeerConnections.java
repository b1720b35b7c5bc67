package io.highwater.broker.server.net;

import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.PeerUnavailableException;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.EventLoopShard;
import io.highwater.broker.server.runtime.shard.EventLoops;
import io.highwater.broker.server.runtime.shard.Shard;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Connections to other nodes, on the event loops of the requesting shards. Each shard has its own: one per node for
/// quick requests, and more for requests whose response may be delayed.
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports failures through the channel pipeline
public final class PeerConnections implements Peers, AutoCloseable {
    /// The maximum connections per node and API for transaction and share group requests. Further ones queue.
    private static final int MOST_FOR_WRITES = 4;

    private static final Logger LOG = LoggerFactory.getLogger(PeerConnections.class);
    private static final long COMPLAINT_MS = 10_000;

    private final EventLoops loops;
    private final Function<Peer.Role, Credentials> credentials;
    private final String clientId;
    private final int maxAnswerBytes;
    private final List<OfShard> byShard;
    private final List<Consumer<Peer>> listeners = new CopyOnWriteArrayList<>();
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private volatile boolean closed;

    /// Creates connections that use neither TLS nor SASL.
    public PeerConnections(EventLoops loops, String clientId, int maxAnswerBytes) {
        this(loops, clientId, maxAnswerBytes, _ -> Credentials.NONE);
    }

    /// @param clientId the client id in this node's requests
    /// @param maxAnswerBytes the maximum accepted response size
    public PeerConnections(
            EventLoops loops, String clientId, int maxAnswerBytes, Function<Peer.Role, Credentials> credentials) {
        this.credentials = credentials;
        this.loops = loops;
        this.clientId = clientId;
        this.maxAnswerBytes = maxAnswerBytes;
        this.byShard = loops.all().stream().map(OfShard::new).toList();
    }

    @Override
    public <R extends Message> CompletionStage<R> ask(Shard home, Peer to, PeerRequest<R> request) {
        OfShard own = byShard.get(home.id());
        return home.ask(() -> closed
                ? CompletableFuture.failedFuture(
                        new PeerUnavailableException(to, "was not asked: this node is stopping"))
                : own.connection(new Lane(to, request.mayWait() ? request.key() : null))
                        .ask(request));
    }

    @Override
    public void onDisconnected(Consumer<Peer> listener) {
        listeners.add(listener);
    }

    /// Closes all connections and fails their pending requests.
    @Override
    public void close() {
        closed = true;
        channels.close().awaitUninterruptibly();
    }

    private void broke(Peer peer) {
        if (!closed) {
            listeners.forEach(listener -> listener.accept(peer));
        }
    }

    /// Identifies the requests to a node that may share a connection.
    ///
    /// @param api the API if its response may be delayed; null for all other requests
    private record Lane(Peer peer, @Nullable ApiKey api) {
        /// Handwritten, because a record's generated methods are slow until C2 has compiled them.
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Lane that && api == that.api && Objects.equals(peer, that.peer);
        }

        @Override
        public int hashCode() {
            return 31 * peer.id() + Objects.hashCode(api);
        }

        boolean isForWrites() {
            return api != null && api != ApiKey.FETCH;
        }

        int maxConnections() {
            // Produce requests share one connection, so that batches stay in order.
            if (api == null || api == ApiKey.PRODUCE) {
                return 1;
            }
            return isForWrites() ? MOST_FOR_WRITES : Integer.MAX_VALUE;
        }
    }

    /// The connections that one shard owns.
    private final class OfShard {
        private final EventLoopShard shard;
        private final Map<Lane, List<PeerConnection>> connections = new HashMap<>();
        private long nextComplaintMs = Long.MIN_VALUE;

        OfShard(EventLoopShard shard) {
            this.shard = shard;
        }

        PeerConnection connection(Lane lane) {
            List<PeerConnection> open = connections.computeIfAbsent(lane, _ -> new ArrayList<>(2));
            for (PeerConnection known : open) {
                if (known.unanswered() == 0) {
                    return known;
                }
            }
            if (open.size() >= lane.maxConnections()) {
                return Collections.min(open, Comparator.comparingInt(PeerConnection::unanswered));
            }
            var connection = new PeerConnection(
                    lane.peer(),
                    shard,
                    clientId,
                    maxAnswerBytes,
                    credentials.apply(lane.peer().role()),
                    (ended, broke) -> forget(lane, ended, broke),
                    reason -> complain(lane.peer(), reason));
            open.add(connection);
            connect(lane.peer(), connection);
            return connection;
        }

        private void complain(Peer peer, String reason) {
            if (shard.monotonicMs() >= nextComplaintMs) {
                nextComplaintMs = shard.monotonicMs() + COMPLAINT_MS;
                LOG.warn("{} {}", peer, reason);
            }
        }

        private void forget(Lane lane, PeerConnection connection, boolean broke) {
            connections.computeIfPresent(lane, (_, open) -> open.remove(connection) && open.isEmpty() ? null : open);
            // Close the idle connections too: if the peer died silently, each would cost another timeout.
            List.copyOf(connections.getOrDefault(lane, List.of())).stream()
                    .filter(spare -> spare.unanswered() == 0)
                    .forEach(spare -> spare.fail("has lost another connection"));
            // Write connections are not reported: a healthy node closes them when idle, or while joining.
            if (broke && !lane.isForWrites()) {
                broke(lane.peer());
            }
        }

        private void connect(Peer peer, PeerConnection connection) {
            if (NetUtil.isValidIpV4Address(peer.host()) || NetUtil.isValidIpV6Address(peer.host())) {
                connect(peer, new InetSocketAddress(peer.host(), peer.port()), connection);
                return;
            }
            // A DNS lookup may take seconds, and must not block the shard.
            Thread.startVirtualThread(() -> {
                var address = new InetSocketAddress(peer.host(), peer.port());
                shard.execute(() -> connect(peer, address, connection));
            });
        }

        private void connect(Peer peer, InetSocketAddress address, PeerConnection connection) {
            if (address.isUnresolved()) {
                connection.fail("cannot be reached: no address is known for %s".formatted(address.getHostString()));
                return;
            }
            ChannelFuture connecting = new Bootstrap()
                    .group(shard.loop())
                    .channel(loops.isNativeTransport() ? EpollSocketChannel.class : NioSocketChannel.class)
                    .option(ChannelOption.TCP_NODELAY, true)
                    .option(ChannelOption.SO_KEEPALIVE, true)
                    .option(ChannelOption.ALLOCATOR, RecyclingAllocator.SHARED)
                    .handler(new ChannelInitializer<>() {
                        @Override
                        protected void initChannel(Channel opened) {
                            credentials
                                    .apply(peer.role())
                                    .tls()
                                    .ifPresent(tls -> opened.pipeline()
                                            .addLast(tls.connect(opened.alloc(), peer.host(), peer.port())));
                            opened.pipeline().addLast(connection);
                        }
                    })
                    .connect(address);
            Channel channel = connecting.channel();
            channels.add(channel);
            connecting.addListener(done -> {
                if (!done.isSuccess()) {
                    connection.fail(
                            "cannot be reached: %s".formatted(done.cause().getMessage()));
                }
            });
        }
    }
}
