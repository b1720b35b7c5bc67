package io.highwater.console.deadletter;

import io.highwater.console.kafka.record.Message;
import io.highwater.console.reading.Slice;
import io.highwater.kafka.deadletter.DeadLetter;
import io.highwater.kafka.deadletter.DeadLetterOperations;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.kafka.deadletter.Plan;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/// The selected dead letters of one topic: their counts, and the first ones with their content.
///
/// @param origin the name by which operators know the topic
/// @param taken the dead letters that the action would take
/// @param more the number of those that it would take in later turns
/// @param overtaken the number of those that are left out for their order
public record TopicDeadLetters(
        String topic,
        String origin,
        int count,
        List<GroupCount> groups,
        List<Letter> taken,
        int more,
        Slice<Letter> leftOut,
        long overtaken,
        boolean isIncomplete) {

    /// Enough for the listeners' ten causes of 4,000 characters each.
    private static final int MAX_CAUSE_CHARS = 50_000;

    private static final int SUMMARY_CHARS = 300;

    record GroupCount(String name, long count) {}

    /// @param version what the form sends back, so that the action takes the dead letter only as it was shown
    record Letter(
            String id,
            String version,
            Instant failedAt,
            String failedBy,
            String cause,
            String rootCause,
            String remark,
            Message message) {

        static Letter of(Plan.Item item, DeadLetter letter) {
            return new Letter(
                    item.id().toString(),
                    item.version(),
                    letter.failedAt(),
                    StringUtils.truncate(letter.failedBy(), MAX_CAUSE_CHARS),
                    StringUtils.truncate(letter.cause(), MAX_CAUSE_CHARS),
                    StringUtils.truncate(letter.rootCause(), MAX_CAUSE_CHARS),
                    item.remark(),
                    Message.of(letter.record()));
        }

        String summary() {
            return StringUtils.truncate(cause, SUMMARY_CHARS);
        }
    }

    /// @param most the number of taken dead letters to read
    /// @param page the page of those that are left out
    static TopicDeadLetters read(DeadLetterOperations operations, Plan plan, int most, int page) {
        var allTaken = plan.taken();
        var leftOut =
                Slice.of(plan.items().stream().filter(item -> !item.isTaken()).toList(), page);
        var shown = Stream.concat(allTaken.stream().limit(most), leftOut.items().stream())
                .toList();
        var letters = new HashMap<Plan.Item, Letter>();
        var isRead = operations.read(
                plan.only(Set.copyOf(shown)::contains), (item, letter) -> letters.put(item, Letter.of(item, letter)));
        var byVerdict = shown.stream()
                .filter(letters::containsKey)
                .collect(Collectors.partitioningBy(
                        Plan.Item::isTaken, Collectors.mapping(letters::get, Collectors.toList())));
        var taken = byVerdict.getOrDefault(true, List.of());
        var topic = plan.selection().topic();
        return new TopicDeadLetters(
                topic,
                DeadLetterTopics.originOf(topic),
                plan.items().size(),
                groupsOf(plan),
                taken,
                allTaken.size() - taken.size(),
                leftOut.with(byVerdict.getOrDefault(false, List.of())),
                plan.count(Plan.Verdict.OVERTAKEN),
                !isRead || !plan.isComplete());
    }

    private static List<GroupCount> groupsOf(Plan plan) {
        return plan.items().stream()
                .filter(item -> !item.group().isEmpty())
                .collect(Collectors.groupingBy(Plan.Item::group, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(group -> new GroupCount(group.getKey(), group.getValue()))
                .toList();
    }

    boolean isRedrivable() {
        return !origin.equals(topic);
    }
}
