package io.highwater.broker.server.net;

import io.highwater.broker.core.limit.Budget;
import io.highwater.broker.server.api.ClientConnection;
import io.highwater.broker.server.api.Dispatcher;
import io.highwater.broker.server.api.security.SaslServerAuthenticator;
import io.highwater.broker.server.limit.Limits;
import io.highwater.broker.server.metrics.NetworkMetrics;
import io.highwater.broker.server.runtime.quota.ConnectionRates;
import io.highwater.broker.server.runtime.shard.EventLoops;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.security.Principal;
import io.highwater.broker.server.security.sasl.Mechanisms;
import io.highwater.broker.server.security.tls.Tls;
import io.highwater.broker.settings.Settings;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.group.ChannelGroup;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Admits and sets up the new connections of one listener. Until its TLS handshake and login complete, a connection
/// uses only the budgets for unauthenticated clients. It then gets a connection slot and moves to the users' memory
/// budget, or is closed if no slot is free.
@SuppressWarnings("FutureReturnValueIgnored") // Netty reports failures through the channel pipeline
final class Acceptor extends ChannelInitializer<Channel> {
    private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);

    private final String listener;
    private final ListenerSecurity listenerSecurity;
    private final ConnectionQuotas limits;
    private final Shared node;
    private final PendingLogins pending;

    /// The TLS handshake throttles, indexed by shard id.
    private final List<HandshakeThrottle> paces;

    /// The resources that all listeners of a node share.
    ///
    /// @param dispatchers creates a dispatcher for each connection
    /// @param slots counts connections by user or tenant
    record Shared(
            EventLoops loops,
            Supplier<Dispatcher> dispatchers,
            ConnectionSettings settings,
            NetworkMetrics metrics,
            ConnectionRates rates,
            Limits limits,
            Budget slots,
            Memory ofUsers,
            Memory ofStrangers,
            ChannelGroup connections,
            AtomicLong ids) {}

    Acceptor(
            String listener,
            ListenerSecurity listenerSecurity,
            ConnectionQuotas limits,
            PendingLogins pending,
            Shared node) {
        this.listener = listener;
        this.listenerSecurity = listenerSecurity;
        this.limits = limits;
        this.pending = pending;
        this.node = node;
        this.paces = node.loops().all().stream()
                .map(shard -> new HandshakeThrottle(shard, node.metrics()::handshakeDelayed))
                .toList();
    }

    @Override
    protected void initChannel(Channel channel) {
        InetAddress address = ((InetSocketAddress) channel.remoteAddress()).getAddress();
        node.connections().add(channel);
        pending.add(channel);
        long delayMs = node.rates().delayMs(address);
        if (delayMs > 0) {
            refuseLater(channel, delayMs);
            return;
        }
        var client = new ClientConnection(
                node.ids().incrementAndGet(), node.loops().shardOf(channel.eventLoop()), listener, address);
        listenerSecurity.tls().ifPresentOrElse(tls -> handshake(channel, client, tls), () -> serve(channel, client));
    }

    /// Closes the connection after a delay, because the client would otherwise reconnect immediately.
    private void refuseLater(Channel channel, long delayMs) {
        node.metrics().rejected();
        channel.config().setAutoRead(false);
        channel.eventLoop().schedule(() -> channel.close(), delayMs, TimeUnit.MILLISECONDS);
    }

    private void handshake(Channel channel, ClientConnection client, Tls tls) {
        var gate = new HandshakeGate(paces.get(client.shard().id()));
        channel.pipeline()
                .addLast(gate, tls.accept(channel.alloc()), new TlsHandshake(tls, client, node.metrics(), proven -> {
                    channel.pipeline().remove(gate);
                    serve(channel, proven);
                }));
    }

    private void serve(Channel channel, ClientConnection client) {
        if (listenerSecurity.sasl().isEmpty() && !admit(channel, client)) {
            return;
        }
        var accounting = new BufferAccounting(
                client, listenerSecurity.sasl().isEmpty() ? node.ofUsers() : node.ofStrangers(), owner(client.user()));
        Dispatcher first = listenerSecurity
                .sasl()
                .map(mechanisms -> login(channel, client, accounting, mechanisms))
                .orElseGet(node.dispatchers());
        var frames = new FrameDecoder(node.settings().maxRequestBytes(), channel.alloc());
        channel.pipeline()
                .addLast(new Connection(
                        client,
                        first,
                        node.settings(),
                        node.metrics(),
                        frames,
                        accounting,
                        () -> client.closed().complete(null)));
    }

    private Dispatcher login(
            Channel channel, ClientConnection client, BufferAccounting accounting, Mechanisms mechanisms) {
        var session = new SaslServerAuthenticator(
                mechanisms, node.dispatchers().get(), Thread::startVirtualThread, node.metrics());
        long timeoutMs = mechanisms.config().get(Settings.LOGIN_TIMEOUT_MS);
        Shard.Timer deadline = client.shard().schedule(timeoutMs, () -> {
            node.metrics().loginFailed();
            close(channel, client, "no login within %s ms".formatted(timeoutMs));
        });
        session.firstLogin().thenAccept(user -> {
            deadline.cancel();
            if (channel.isActive() && admit(channel, client.as(user))) {
                accounting.moveTo(node.ofUsers(), owner(user));
            }
        });
        channel.closeFuture().addListener(_ -> deadline.cancel());
        return session;
    }

    /// Acquires a connection slot, or closes the connection and returns false.
    private boolean admit(Channel channel, ClientConnection client) {
        pending.remove(channel);
        String owner = owner(client.user());
        boolean hasShare = node.slots().tryTake(owner, 1);
        if (hasShare) {
            channel.closeFuture().addListener(_ -> node.slots().add(owner, -1));
        }
        if (hasShare && limits.tryOpen(client.address())) {
            channel.closeFuture().addListener(_ -> limits.close(client.address()));
            return true;
        }
        node.metrics().rejected();
        close(channel, client, "too many connections");
        return false;
    }

    private String owner(Principal user) {
        return node.limits().connectionOwner(listener, user.name());
    }

    private void close(Channel channel, ClientConnection client, String reason) {
        LOG.atWarn()
                .addKeyValue("connection", client.address().getHostAddress())
                .addKeyValue("listener", listener)
                .log("connection closed: {}", reason);
        channel.close();
    }
}
