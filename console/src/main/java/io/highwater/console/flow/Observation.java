package io.highwater.console.flow;

import io.highwater.console.service.Health;
import io.highwater.console.service.RelayClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The observed state of the platform. A missing map entry means that the state is unknown.
///
/// @param processes health by process name
/// @param sources the relay's sources by name
/// @param gaps why parts of the state are unknown
public record Observation(
        Map<String, Health> processes,
        Map<String, RelayClient.Source> sources,
        Optional<Quorum> brokers,
        Map<String, Log> topics,
        Map<Topology.Subscription, Backlog> backlogs,
        List<String> gaps) {
    /// The number of brokers that respond, and the ids of the others.
    ///
    /// @param problem why the cluster could not be described at all, or empty
    public record Quorum(long up, List<Integer> down, String problem) {
        boolean hasMajority() {
            return up > down.size();
        }
    }

    /// The partition counts of a topic.
    ///
    /// @param partitions 0 if the topic does not exist
    public record Log(int partitions, long leaderless) {}

    /// A consumer's lag on a topic.
    ///
    /// @param age the age of the first unread record
    public record Backlog(long records, Duration age, boolean hasMembers) {}
}
