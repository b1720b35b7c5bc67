package io.highwater.broker.server.api.group;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.ClientPattern;
import io.highwater.broker.server.runtime.group.GroupCoordinatorService;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.runtime.shard.Shard;
import io.highwater.broker.server.security.Rights;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Resolves consumers' regular expressions against the topics that they may describe. Searches run in the background,
/// one at a time per user, so that one user cannot delay the others. If a user's queue is full, the search is dropped,
/// and the member's next heartbeat requests it again.
///
/// Thread-safety: any thread.
final class RegexSearches {
    private static final Logger LOG = LoggerFactory.getLogger(RegexSearches.class);
    private static final int MAX_QUEUED = 64;

    private final GroupCoordinatorService groups;
    private final Background background;

    /// The queued searches by user; the head of each queue is running.
    private final Map<String, SequencedMap<Key, Runnable>> queues = new HashMap<>();

    /// The searches that failed as too complex, kept until a group member has received the error.
    private final SequencedSet<Key> tooComplex = new LinkedHashSet<>();

    private record Key(String groupId, String regex) {}

    RegexSearches(GroupCoordinatorService groups, Background background) {
        this.groups = groups;
        this.background = background;
    }

    /// @param version the version of topics and ACLs, read at about the time of the call's authorization
    synchronized void start(Call call, String groupId, String regex, long version) {
        String user = call.owner();
        Shard shard = call.shard();
        Rights rights = call.rights();
        Runnable search = () -> shard.execute(() -> run(user, shard, rights, groupId, regex, version));
        var queue = queues.computeIfAbsent(user, _ -> new LinkedHashMap<>());
        if (queue.size() < MAX_QUEUED
                && queue.putIfAbsent(new Key(groupId, regex), search) == null
                && queue.size() == 1) {
            search.run();
        }
    }

    /// Whether the search failed as too complex. Returns true once per failure.
    synchronized boolean takeFailure(String groupId, String regex) {
        return tooComplex.remove(new Key(groupId, regex));
    }

    private synchronized void giveUp(Key search) {
        if (tooComplex.add(search) && tooComplex.size() > MAX_QUEUED) {
            tooComplex.removeFirst();
        }
    }

    private synchronized void startNext(String user) {
        var queue = Objects.requireNonNull(queues.get(user));
        queue.pollFirstEntry();
        if (queue.isEmpty()) {
            queues.remove(user);
        } else {
            queue.firstEntry().getValue().run();
        }
    }

    private void run(String user, Shard shard, Rights rights, String groupId, String regex, long version) {
        background
                .compute(shard, () -> search(rights, regex))
                .thenCompose(topics -> groups.regexResolved(groupId, regex, topics, version))
                .whenComplete((_, error) -> {
                    startNext(user);
                    if (error != null && error.getCause() instanceof ClientPattern.TooComplexException) {
                        giveUp(new Key(groupId, regex));
                    } else if (error != null) {
                        LOG.atWarn()
                                .addKeyValue("group", "%.250s".formatted(groupId))
                                .setCause(error)
                                .log("the topics of a regular expression could not be found");
                    }
                });
    }

    private List<String> search(Rights rights, String regex) {
        // A checked regex can still overflow this thread's stack, and one stored by Apache Kafka may be too large.
        Predicate<String> pattern = ClientPattern.compile(regex).orElseThrow(ClientPattern.TooComplexException::new);
        return groups.consumerGroups()
                .names()
                .filter(name -> rights.has(DESCRIBE, TOPIC, name))
                .filter(name -> pattern.test(rights.namespace().unqualify(name)))
                .toList();
    }
}
