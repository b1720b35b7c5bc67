package io.highwater.broker.server.runtime.peer;

import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.shard.Shard;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// Sends requests to other nodes. Connections are opened on demand and reused. Requests are pipelined, and one whose
/// response may be delayed does not block other kinds of request.
///
/// Thread-safety: any thread.
public interface Peers {
    /// Sends a request. Completes on `home` with the response, or fails with a [PeerUnavailableException].
    ///
    /// Records in the response are slices of the network buffer. They are valid until this stage's callbacks have
    /// run; a caller that needs them longer must retain their buffer. A fetch must therefore be sent from `home`
    /// itself, with its callbacks attached immediately.
    <R extends Message> CompletionStage<R> ask(Shard home, Peer to, PeerRequest<R> request);

    /// Registers a listener for established connections that break, through a process or network failure. It is
    /// called once for each connection, on the shard that owned it.
    void onDisconnected(Consumer<Peer> listener);
}
