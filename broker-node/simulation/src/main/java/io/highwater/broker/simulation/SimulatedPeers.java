package io.highwater.broker.simulation;

import io.highwater.broker.protocol.wire.Message;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.PeerRequest;
import io.highwater.broker.server.runtime.peer.PeerUnavailableException;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.runtime.shard.Shards;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/// Sends a node's requests to other nodes over the simulated network, with separate connections for each shard.
final class SimulatedPeers implements Peers {
    private final SimulatedNode node;
    private final Simulation simulation;
    private final List<Client> byShard = new ArrayList<>();
    private final List<Consumer<Peer>> listeners = new ArrayList<>();

    SimulatedPeers(SimulatedNode node, Shards shards, Simulation simulation) {
        this.node = node;
        this.simulation = simulation;
        shards.all()
                .forEach(shard -> byShard.add(new Client(
                        node.host(), simulation, other -> shard.execute(() -> broke(simulation.node(other))))));
    }

    @Override
    public <R extends Message> CompletionStage<R> ask(Shard home, Peer to, PeerRequest<R> request) {
        var answer = new CompletableFuture<R>();
        home.run(() -> send(home, to, request)
                .whenComplete((response, error) -> home.execute(() -> {
                    if (error == null) {
                        answer.complete(response);
                    } else {
                        answer.completeExceptionally(
                                new PeerUnavailableException(to, String.valueOf(error.getMessage())));
                    }
                })));
        return answer;
    }

    private <R extends Message> CompletionStage<R> send(Shard home, Peer to, PeerRequest<R> request) {
        Client client = byShard.get(home.id());
        // Resolve by host name, because the caller may know only the peer's address, not its id.
        int node = simulation.node(to.host()).id();
        Client.Reading<R> reading = (in, version) -> request.reader().apply(in, version);
        return request.mayWait()
                ? client.sendApart(node, request.key(), request.version(), request.body(), reading, request.timeoutMs())
                : client.send(node, request.key(), request.version(), request.body(), reading, request.timeoutMs());
    }

    @Override
    public void onDisconnected(Consumer<Peer> listener) {
        listeners.add(listener);
    }

    private void broke(SimulatedNode other) {
        simulation.note("%s lost its connection to %s", node.host(), other.host());
        var peer = new Peer(other.id(), other.host(), SimulatedNode.PORT);
        listeners.forEach(listener -> listener.accept(peer));
    }
}
