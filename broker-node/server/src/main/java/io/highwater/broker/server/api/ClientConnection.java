package io.highwater.broker.server.api;

import io.highwater.broker.server.limit.ConnectionMemory;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.security.Principal;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/// An accepted client connection, as seen by request handlers.
///
/// @param id unique while the node runs
/// @param shard the shard that owns the connection and writes its responses
/// @param listener the name of the listener that accepted it
/// @param address the client's address
/// @param user the principal; anonymous until authenticated by a certificate or SASL
/// @param closed completes when either side closes the connection
/// @param memory the account of the memory that the connection holds
/// @param isJavaClient whether the client has identified itself as Apache Kafka's Java client
public record ClientConnection(
        long id,
        Shard shard,
        String listener,
        InetAddress address,
        Principal user,
        CompletableFuture<Void> closed,
        ConnectionMemory.Account memory,
        AtomicBoolean isJavaClient) {
    /// Creates a connection whose client software is still unknown.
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

    /// Creates a newly accepted, unauthenticated connection.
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

    /// Returns a copy with the authenticated principal.
    public ClientConnection as(Principal proven) {
        return new ClientConnection(id, shard, listener, address, proven, closed, memory, isJavaClient);
    }

    /// Returns a view of this connection for the client of a request that another node has forwarded.
    ClientConnection onBehalfOf(Principal client, InetAddress clientAddress) {
        return new ClientConnection(id, shard, listener, clientAddress, client, closed, memory);
    }
}
