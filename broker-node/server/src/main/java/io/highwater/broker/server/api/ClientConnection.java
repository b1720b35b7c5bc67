package io.highwater.broker.server.api;

import io.highwater.broker.server.limit.ConnectionMemory;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.security.Principal;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/// The client: one accepted connection as the handlers see it.
///
/// @param id       unique while the node runs
/// @param shard    owns the connection; answers are written there
/// @param listener name of the listener it came in by
/// @param address  of the client
/// @param user     anonymous until a certificate or a login says otherwise
/// @param closed   completes when it is closed, from whichever side
/// @param memory   what it holds
/// @param isJavaClient whether it has named itself as Apache Kafka's Java client
public record ClientConnection(
        long id,
        Shard shard,
        String listener,
        InetAddress address,
        Principal user,
        CompletableFuture<Void> closed,
        ConnectionMemory.Account memory,
        AtomicBoolean isJavaClient) {
    /// Of a client that has not named its software.
    public ClientConnection(
            long id,
            Shard shard,
            String listener,
            InetAddress address,
            Principal user,
            CompletableFuture<Void> closed,
            ConnectionMemory.Account memory) {
        this(id, shard, listener, address, user, closed, memory, new AtomicBoolean());
    }

    /// A connection that was just accepted.
    public ClientConnection(long id, Shard shard, String listener, InetAddress address) {
        this(
                id,
                shard,
                listener,
                address,
                Principal.ANONYMOUS,
                new CompletableFuture<>(),
                new ConnectionMemory.Account());
    }

    /// The same connection with the user that it has proved to be.
    public ClientConnection as(Principal proven) {
        return new ClientConnection(id, shard, listener, address, proven, closed, memory, isJavaClient);
    }

    /// The client of another node, whose request has come over this connection.
    ClientConnection onBehalfOf(Principal client, InetAddress clientAddress) {
        return new ClientConnection(id, shard, listener, clientAddress, client, closed, memory);
    }
}
