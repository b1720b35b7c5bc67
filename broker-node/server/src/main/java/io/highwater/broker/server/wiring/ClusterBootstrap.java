package io.highwater.broker.server.wiring;

import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.Voter;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.protocol.Uuid;
import io.highwater.broker.server.config.BrokerConfig;
import io.highwater.broker.server.config.QuorumVoter;
import io.highwater.broker.server.runtime.controller.Registration;
import io.highwater.broker.server.runtime.peer.Peer;
import io.highwater.broker.server.runtime.peer.Peers;
import io.highwater.broker.server.runtime.quorum.QuorumSearch;
import io.highwater.broker.server.runtime.shard.Shards;
import io.highwater.broker.settings.Settings;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the cluster for a node whose disk has no cluster metadata yet: forms a new one, alone or with the other
/// configured voters, or queries the existing nodes.
///
/// Thread-safety: the same as `BrokerNode`; may block until a node responds.
public record ClusterBootstrap(BrokerConfig config, Shards shards, Peers peers, SecureRandom random) {

    /// Returns the cluster id for an empty disk. A new cluster's voters start together and must derive the same id
    /// independently; a node that joins later, or returns with a new disk, queries the others.
    public String newClusterId() {
        if (config.isAlone()) {
            return Uuid.random(random).toString();
        }
        int nodeId = config.get(Settings.NODE_ID);
        if (config.voters().stream().noneMatch(voter -> voter.id() == nodeId)) {
            return search().clusterId().toCompletableFuture().join();
        }
        String derived = idOfTheVoters();
        // Adopt another id only from a majority: empty voters that adopted a minority's id could outvote its log.
        boolean hasOtherId =
                search().countVotersOutside(derived).toCompletableFuture().join()
                        > config.voters().size() / 2;
        return hasOtherId ? search().clusterId().toCompletableFuture().join() : derived;
    }

    private String idOfTheVoters() {
        String voters =
                config.voters().stream().map(QuorumVoter::toString).sorted().collect(Collectors.joining(","));
        UUID id = UUID.nameUUIDFromBytes(voters.getBytes(StandardCharsets.UTF_8));
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()).toString();
    }

    /// Returns the voters of the metadata quorum.
    ///
    /// @param controllers the endpoints of this node's controller
    /// @param directoryId the id of this node's metadata directory; those of other voters are unknown
    /// @param brokers the brokers known from this node's disk; queried if the bootstrap servers are unreachable
    public VoterSet voters(List<Registration.Address> controllers, Uuid directoryId, List<Peer> brokers) {
        int nodeId = config.get(Settings.NODE_ID);
        if (config.isAlone()) {
            return VoterSet.of(List.of(new Voter(new ReplicaKey(nodeId, directoryId), endpoints(controllers))));
        }
        if (config.voters().isEmpty()) {
            return search(brokers).voters().toCompletableFuture().join();
        }
        return VoterSet.of(config.voters().stream()
                .map(voter -> new Voter(
                        new ReplicaKey(voter.id(), voter.id() == nodeId ? directoryId : Uuid.ZERO),
                        List.of(new Voter.Endpoint(config.controllerListener(), voter.host(), voter.port()))))
                .toList());
    }

    private QuorumSearch search() {
        return search(List.of());
    }

    private QuorumSearch search(List<Peer> brokers) {
        Stream<Peer> servers =
                config.bootstrapServers().stream().map(server -> new Peer(-1, server.host(), server.port()));
        Stream<Peer> voters = config.voters().stream()
                .filter(voter -> voter.id() != config.get(Settings.NODE_ID))
                .map(voter -> new Peer(voter.id(), voter.host(), voter.port()));
        Stream<Peer> others = brokers.stream().filter(broker -> broker.id() != config.get(Settings.NODE_ID));
        return new QuorumSearch(
                shards.first(),
                peers,
                Stream.concat(Stream.concat(servers, voters), others).toList());
    }

    private static List<Voter.Endpoint> endpoints(List<Registration.Address> addresses) {
        return addresses.stream()
                .map(address -> new Voter.Endpoint(address.listener(), address.host(), address.port()))
                .toList();
    }
}
