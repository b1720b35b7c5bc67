package io.highwater.broker.core.group.consumer;

import io.highwater.broker.core.group.assignor.Assignor;
import io.highwater.broker.core.group.membership.MemberAggregator;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Aggregates the subscriptions of a group's members, and holds the topics that their regular expressions match.
final class Subscriptions implements MemberAggregator<ConsumerMemberMetadata> {
    /// A value that matches no version of the topic metadata.
    static final long OUTDATED = -1;

    private final Map<String, Integer> names = new HashMap<>();
    private final Map<String, Integer> regexes = new HashMap<>();
    private final Map<String, Integer> assignorVotes = new HashMap<>();
    private final Map<String, Integer> classicProtocols = new HashMap<>();
    private final Map<String, Resolution> resolutions = new TreeMap<>();
    private int classicCount;
    private long bytes;

    /// The topics that a regular expression matches.
    ///
    /// @param topics the matching topic names, sorted
    /// @param version the version of the cluster's topics that the expression was resolved against
    /// @param dueMs when to resolve the expression again, even if that version is still current
    /// @param isCut whether topics are left out for lack of memory
    record Resolution(List<String> topics, long version, long dueMs, boolean isCut) {
        long bytes() {
            return (long) ConsumerMemberMetadata.REFERENCE_BYTES * topics.size();
        }
    }

    @Override
    public void count(ConsumerMemberMetadata member, int count) {
        for (var name : member.topics()) {
            var before = names.size();
            add(names, name, count);
            bytes += (names.size() - before) * ConsumerMemberMetadata.bytesOf(name);
        }
        if (!member.regex().isEmpty()) {
            add(regexes, member.regex(), count);
        }
        if (member.assignor() != null) {
            add(assignorVotes, member.assignor(), count);
        }
        if (member.classic() != null) {
            classicCount += count;
            member.classic().names().forEach(name -> add(classicProtocols, name, count));
        }
    }

    private static void add(Map<String, Integer> counts, String key, int count) {
        counts.merge(key, count, (before, more) -> before + more == 0 ? null : before + more);
    }

    // ---- topics

    /// Returns the topic names to which any member subscribes, possibly with duplicates.
    Stream<String> topics() {
        return Stream.concat(
                names.keySet().stream(), resolutions.values().stream().flatMap(one -> one.topics.stream()));
    }

    /// Returns the topic names that match a regex, or an empty list while it is unresolved.
    List<String> topicsOf(String regex) {
        return resolution(regex).map(Resolution::topics).orElse(List.of());
    }

    boolean includes(String topic) {
        return names.containsKey(topic)
                || resolutions.values().stream().anyMatch(one -> Collections.binarySearch(one.topics, topic) >= 0);
    }

    // ---- regular expressions

    boolean isUsed(String regex) {
        return regexes.containsKey(regex);
    }

    /// Whether the regex is resolved. An empty regex counts as resolved.
    boolean isResolved(String regex) {
        return regex.isEmpty() || resolutions.containsKey(regex);
    }

    boolean areAllResolved() {
        return resolutions.keySet().containsAll(regexes.keySet());
    }

    Optional<Resolution> resolution(String regex) {
        return Optional.ofNullable(resolutions.get(regex));
    }

    List<String> resolvedRegexes() {
        return List.copyOf(resolutions.keySet());
    }

    /// @param resolution null removes the regex's resolution
    void setResolution(String regex, @Nullable Resolution resolution) {
        var before = resolution == null ? resolutions.remove(regex) : resolutions.put(regex, resolution);
        bytes += (resolution == null ? 0 : resolution.bytes()) - (before == null ? 0 : before.bytes());
    }

    /// Returns how much [#bytes] would grow if a member subscribed to these topics.
    long growth(List<String> topics) {
        return topics.stream()
                .filter(name -> !names.containsKey(name))
                .mapToLong(ConsumerMemberMetadata::bytesOf)
                .sum();
    }

    /// Estimates the heap usage of the topic names and resolved regexes, in bytes.
    long bytes() {
        return bytes;
    }

    // ---- assignors and protocols

    /// Returns the assignor with the most votes. A tie goes to the first in `offered`.
    Assignor assignor(List<Assignor> offered) {
        return Collections.max(offered, Comparator.comparingInt(one -> assignorVotes.getOrDefault(one.label(), 0)));
    }

    int classicCount() {
        return classicCount;
    }

    /// Whether all classic members support one of these protocols, which a downgrade requires.
    boolean classicMembersShareAny(Stream<String> protocols) {
        return protocols.anyMatch(name -> classicProtocols.getOrDefault(name, 0) == classicCount);
    }
}
