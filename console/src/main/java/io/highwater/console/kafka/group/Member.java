package io.highwater.console.kafka.group;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.ShareMemberDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;

/// A member of a group of any type.
///
/// @param assigned the assigned partitions, one line per topic; for a streams group, the active tasks
public record Member(String id, String clientId, String host, List<String> assigned) {
    private static final int MAX_NAMED = 24;

    /// Returns the group's members, using the describe request for its type.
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
                byTopic(member.assignment().topicPartitions()));
    }

    private static Member of(ShareMemberDescription member) {
        return new Member(
                member.consumerId(),
                member.clientId(),
                member.host(),
                byTopic(member.assignment().topicPartitions()));
    }

    private static Member of(StreamsGroupMemberDescription member) {
        var tasks = member.assignment().activeTasks().stream()
                .map(task -> line("subtopology " + task.subtopologyId(), task.partitions()))
                .toList();
        return new Member(member.memberId(), member.clientId(), member.clientHost(), tasks);
    }

    private static List<String> byTopic(Set<TopicPartition> partitions) {
        var numbers = new TreeMap<String, List<Integer>>();
        partitions.forEach(id ->
                numbers.computeIfAbsent(id.topic(), _ -> new ArrayList<>()).add(id.partition()));
        return numbers.entrySet().stream()
                .map(topic -> line(topic.getKey(), topic.getValue()))
                .toList();
    }

    private static String line(String name, List<Integer> numbers) {
        String more = numbers.size() > MAX_NAMED ? " and %s more".formatted(numbers.size() - MAX_NAMED) : "";
        return numbers.stream()
                .sorted()
                .limit(MAX_NAMED)
                .map(String::valueOf)
                .collect(Collectors.joining(", ", name + ": ", more));
    }

    private static <T> T only(KafkaFuture<Map<String, T>> answer) throws InterruptedException, ExecutionException {
        return answer.get().values().iterator().next();
    }
}
