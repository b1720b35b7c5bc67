package io.highwater.console.kafka.group;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;

/// A member of a group of any type.
///
/// @param assigned its partitions; in a streams group its active tasks
public record Member(String id, String clientId, String host, int assigned) {
    /// Each type has its own request.
    static List<Member> of(Admin admin, GroupListing group) throws InterruptedException, ExecutionException {
        var ids = List.of(group.groupId());
        Stream<Member> members = switch (group.type().orElse(GroupType.CLASSIC)) {
            case CLASSIC, UNKNOWN ->
                only(admin.describeClassicGroups(ids).all()).members().stream().map(Member::of);
            case CONSUMER ->
                only(admin.describeConsumerGroups(ids).all()).members().stream().map(Member::of);
            case SHARE ->
                only(admin.describeShareGroups(ids).all()).members().stream().map(Member::of);
            case STREAMS ->
                only(admin.describeStreamsGroups(ids).all()).members().stream().map(Member::of);
        };
        return members.sorted(Comparator.comparing(Member::id)).toList();
    }

    private static Member of(MemberDescription member) {
        return new Member(
                member.consumerId(),
                member.clientId(),
                member.host(),
                member.assignment().topicPartitions().size());
    }

    private static Member of(ShareMemberDescription member) {
        return new Member(
                member.consumerId(),
                member.clientId(),
                member.host(),
                member.assignment().topicPartitions().size());
    }

    private static Member of(StreamsGroupMemberDescription member) {
        int tasks = member.assignment().activeTasks().stream()
                .mapToInt(task -> task.partitions().size())
                .sum();
        return new Member(member.memberId(), member.clientId(), member.clientHost(), tasks);
    }

    private static <T> T only(KafkaFuture<Map<String, T>> answer) throws InterruptedException, ExecutionException {
        return answer.get().values().iterator().next();
    }
}
