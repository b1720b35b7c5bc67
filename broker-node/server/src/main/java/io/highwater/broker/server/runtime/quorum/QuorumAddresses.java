package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.core.raft.ReplicaKey;
import io.highwater.broker.core.raft.Voter;
import io.highwater.broker.core.raft.VoterSet;
import io.highwater.broker.server.runtime.peer.Peer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/// Resolves the addresses of quorum replicas. The configuration takes precedence, because addresses change with it.
/// Next come addresses that leaders announce, because the local log may not list them as voters yet, and then the log.
///
/// Thread-safety: none; owned by the controller's shard.
final class QuorumAddresses {
    /// The listener name in requests. Receivers ignore it, because each is sent only the address that it needs.
    static final String LISTENER = "CONTROLLER";

    /// The maximum number of announced addresses to keep; more than a quorum has voters.
    private static final int MAX_HEARD = 32;

    private final Map<Integer, Peer> configured = new HashMap<>();
    private final SequencedMap<Integer, Heard> heard = new LinkedHashMap<>();

    /// An address that a leader announced. It is valid until the leader's endpoints in the log change.
    private record Heard(Peer leader, List<Voter.Endpoint> inLog) {}

    QuorumAddresses(List<Peer> configured) {
        configured.forEach(peer -> this.configured.put(peer.id(), peer));
    }

    /// Records a leader's address that another node has reported.
    void heard(Peer leader, VoterSet voters) {
        heard.putLast(leader.id(), new Heard(leader, inLog(leader.id(), voters)));
        if (heard.size() > MAX_HEARD) {
            heard.pollFirstEntry();
        }
    }

    /// @param voters the voter set in the local log
    Optional<Peer> of(int id, VoterSet voters) {
        return Optional.ofNullable(configured.get(id))
                .or(() -> Optional.ofNullable(heard.get(id))
                        .filter(news -> news.inLog().equals(inLog(id, voters)))
                        .map(Heard::leader))
                .or(() -> inLog(id, voters).stream()
                        .findFirst()
                        .map(endpoint -> new Peer(id, endpoint.host(), endpoint.port())));
    }

    private static List<Voter.Endpoint> inLog(int id, VoterSet voters) {
        return voters.voter(id).map(Voter::endpoints).orElse(List.of());
    }

    /// Returns this voter with its actual address if the log has another, because it moved or was added
    /// incorrectly.
    Optional<Voter> moved(ReplicaKey self, VoterSet voters) {
        List<Voter.Endpoint> known = inLog(self.id(), voters).stream().limit(1).toList();
        String listener = known.isEmpty() ? LISTENER : known.getFirst().listener();
        return of(self.id(), voters)
                .filter(_ -> voters.contains(self))
                .map(place -> List.of(new Voter.Endpoint(listener, place.host(), place.port())))
                .filter(places -> !places.equals(known))
                .map(places -> new Voter(self, places));
    }
}
