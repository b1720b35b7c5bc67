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
    /// Completes on `home` with the answer; exceptionally with a [PeerUnavailableException] when there is none.
    ///
    /// Records in the answer are slices of what the network received. They are valid until the callbacks of this
    /// stage have run; a caller that keeps them longer retains their buffer. So a fetch is sent from `home` itself,
    /// with its callbacks attached at once.
    <R extends Message> CompletionStage<R> ask(Shard home, Peer to, PeerRequest<R> request);

    /// Registers a listener for established connections that break, through a process or network failure. It is
    /// called once for each connection, on the shard that owned it.
    void onDisconnected(Consumer<Peer> listener);
}
