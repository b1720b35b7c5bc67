package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.protocol.ErrorCode;
import io.highwater.broker.server.runtime.peer.Peer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tracks the voters that reject this node. A single one may be misconfigured; if a majority rejects it, this node is.
///
/// Thread-safety: none; owned by the controller's shard.
final class RefusingVoters {
    private static final Logger LOG = LoggerFactory.getLogger(RefusingVoters.class);

    private final int nodeId;
    private final Set<Integer> refusing = new HashSet<>();

    RefusingVoters(int nodeId) {
        this.nodeId = nodeId;
    }

    /// Logs a rejection, once for each voter.
    ///
    /// @param majority the number of voters that form a majority
    /// @return the reason, once a majority has rejected this node
    Optional<String> refused(Peer peer, ErrorCode error, int majority) {
        if (!refusing.add(peer.id())) {
            return Optional.empty();
        }
        String reason = reason(peer, error);
        LOG.atError().addKeyValue("node", peer.id()).log("{}", reason);
        return refusing.size() >= majority ? Optional.of(reason) : Optional.empty();
    }

    private String reason(Peer peer, ErrorCode error) {
        return switch (error) {
            case INCONSISTENT_CLUSTER_ID ->
                ("%s belongs to another cluster; correct controller.quorum.voters, or start with an empty folder to"
                                + " join that cluster")
                        .formatted(peer);
            case INCONSISTENT_VOTER_SET ->
                ("%s does not count node %s among the voters; controller.quorum.voters must be the same on all of"
                                + " them, and a node that joins later names controller.quorum.bootstrap.servers"
                                + " instead")
                        .formatted(peer, nodeId);
            case INVALID_VOTER_KEY ->
                "another node than %s listens there; compare controller.quorum.voters with node.id of that node"
                        .formatted(peer);
            case CLUSTER_AUTHORIZATION_FAILED ->
                "%s denies the user of this node; name it in super.users of every node".formatted(peer);
            default -> "%s refuses with %s".formatted(peer, error);
        };
    }
}
