package io.highwater.broker.server.net;

import io.highwater.broker.server.api.Dispatcher;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.config.Endpoint;
import io.highwater.broker.server.limit.Limit;
import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.metrics.NetworkMetrics;
import io.highwater.broker.server.runtime.quota.ConnectionRates;
import io.highwater.broker.server.runtime.shard.EventLoops;
import io.highwater.broker.settings.Settings;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The listening sockets of a node. Accepted connections are assigned to the shards round-robin.
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports failures through the channel pipeline
public final class SocketServer implements AutoCloseable {

    /// Above the high mark, a connection is not read until its write buffer has drained below the low mark.
    private static final WriteBufferWaterMark WATER_MARKS = new WriteBufferWaterMark(256 * 1024, 1024 * 1024);

    /// Reads per connection and event loop iteration: at most a megabyte, in [RecyclingAllocator]'s buffers.
    private static final int READS_PER_TURN = 4;

    /// Minimum read buffer. After a few heartbeats, Netty would otherwise shrink it and need three reads for a
    /// commit.
    private static final int MIN_READ_BYTES = 1024;

    private final BrokerConfig config;
    private final EventLoops loops;
    private final Limits limits;
    private final Acceptor.Shared shared;
    private final ConnectionQuotas ofClients;

    /// Separate quotas for inter-broker and controller listeners, so that clients cannot lock out other nodes.
    private final ConnectionQuotas ofNodes;

    private final List<Channel> listening = new ArrayList<>();
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    /// @param dispatchers creates a dispatcher for each connection
    /// @param rates limits the connection rate per IP address
    /// @param maxConnections supplies the limit of open connections; read for each new one
    /// @param maxConnectionsPerAddress supplies that limit for one IP address
    public SocketServer(
            BrokerConfig config,
            EventLoops loops,
            Supplier<Dispatcher> dispatchers,
            NetworkMetrics metrics,
            ConnectionRates rates,
            Limits limits,
            LongSupplier maxConnections,
            LongSupplier maxConnectionsPerAddress) {
        this.config = config;
        this.loops = loops;
        this.limits = limits;
        this.ofClients = new ConnectionQuotas(maxConnections, maxConnectionsPerAddress);
        this.ofNodes = new ConnectionQuotas(maxConnections, maxConnectionsPerAddress);
        int largestLogin = config.allListeners().stream()
                .mapToInt(endpoint -> config.listener(endpoint.listener()).get(Settings.SASL_SERVER_MAX_RECEIVE_SIZE))
                .max()
                .orElse(0);
        this.shared = new Acceptor.Shared(
                loops,
                dispatchers,
                ConnectionSettings.of(config),
                metrics,
                rates,
                limits,
                limits.budget(Limit.CONNECTIONS),
                Memory.ofUsers(limits),
                Memory.ofStrangers(limits, largestLogin),
                connections,
                new AtomicLong());
    }

    /// Binds a listener and returns its endpoint with the actual port. Connections wait until [#open].
    ///
    /// @throws PortUnavailableException if the port is in use or the address is not local
    public Endpoint bind(Endpoint endpoint, ListenerSecurity listenerSecurity) {
        InetSocketAddress address = endpoint.host().isEmpty()
                ? new InetSocketAddress(endpoint.port())
                : new InetSocketAddress(endpoint.host(), endpoint.port());
        ChannelFuture bound = bootstrap(acceptance(endpoint.listener(), listenerSecurity))
                .bind(address)
                .awaitUninterruptibly();
        Throwable failure = bound.cause();
        if (failure != null) {
            throw new PortUnavailableException(endpoint, address, failure);
        }
        listening.add(bound.channel());
        return endpoint.withPort(
                ((ServerSocketChannel) bound.channel()).localAddress().getPort());
    }

    /// Starts accepting connections.
    public void open() {
        listening.forEach(channel -> channel.config().setAutoRead(true));
    }

    public int connectionCount() {
        return connections.size();
    }

    /// Closes the listening sockets, then the connections.
    @Override
    public void close() {
        listening.forEach(channel -> channel.close().awaitUninterruptibly());
        connections.close().awaitUninterruptibly();
    }

    private Acceptor acceptance(String listener, ListenerSecurity listenerSecurity) {
        boolean isForNodes = listener.equals(config.interBrokerListener())
                || config.get(Settings.CONTROLLER_LISTENER_NAMES).contains(listener);
        var pending = new PendingLogins(limits.capacity(Limit.PENDING_LOGINS), limits.usage(Limit.PENDING_LOGINS));
        return new Acceptor(listener, listenerSecurity, isForNodes ? ofNodes : ofClients, pending, shared);
    }

    private ServerBootstrap bootstrap(Acceptor acceptor) {
        var bootstrap = new ServerBootstrap()
                .group(loops.group())
                .channel(loops.isNativeTransport() ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.SO_BACKLOG, config.get(Settings.LISTEN_BACKLOG))
                .childOption(ChannelOption.ALLOCATOR, RecyclingAllocator.SHARED)
                .childOption(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new AdaptiveRecvByteBufAllocator(
                                        MIN_READ_BYTES, MIN_READ_BYTES, AdaptiveRecvByteBufAllocator.DEFAULT_MAXIMUM)
                                .maxMessagesPerRead(READS_PER_TURN))
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true)
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, WATER_MARKS)
                .childOption(ChannelOption.MESSAGE_SIZE_ESTIMATOR, FileRegions.ESTIMATOR)
                .childHandler(acceptor);
        if (config.get(Settings.SEND_BUFFER_BYTES) > 0) {
            bootstrap.childOption(ChannelOption.SO_SNDBUF, config.get(Settings.SEND_BUFFER_BYTES));
        }
        if (config.get(Settings.RECEIVE_BUFFER_BYTES) > 0) {
            bootstrap.childOption(ChannelOption.SO_RCVBUF, config.get(Settings.RECEIVE_BUFFER_BYTES));
        }
        return bootstrap;
    }
}
