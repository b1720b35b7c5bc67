package io.highwater.runner.workload;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.kafka.internal.Backlog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
/// Finds the consumer groups that have records left to read.
///
/// @param cluster the Kafka client properties

public record ConsumerLag(Map<String, Object> cluster) {
    /// Returns a line for each such group, or one that says why the cluster cannot be asked.
    public List<String> complaints() throws InterruptedException {
        try (var admin = Admin.create(cluster);
                var backlog = new Backlog(admin, cluster)) {
            var complaints = new ArrayList<String>();
            for (GroupListing group : admin.listGroups().all().get()) {
                var positions = isInUse(group) ? backlog.positions(group.groupId()) : Map.<TopicPartition, Long>of();
                long behind = backlog.between(positions, backlog.ends(positions.keySet()));
                if (behind > 0) {
                    complaints.add("%s has a lag of %s records".formatted(group.groupId(), behind));
                }
            }
            return List.copyOf(complaints);
        } catch (ExecutionException | KafkaException e) {
            return List.of("the cluster does not answer: " + e.getMessage());
        }
    }

    /// An empty group that no application has is left over, as from a tool, and would never catch up.
    private static boolean isInUse(GroupListing group) {
        return !group.groupState().equals(Optional.of(GroupState.EMPTY))
                || ServiceCatalog.current().applications().stream()
                        .anyMatch(service -> service.usesGroup(group.groupId()));
    }
}
