package io.highwater.broker.server.api.group;

import static io.highwater.broker.core.controller.security.AclOperation.DESCRIBE;
import static io.highwater.broker.core.controller.security.ResourceType.TOPIC;

import io.highwater.broker.server.api.Call;
import io.highwater.broker.server.api.ClientPattern;
import io.highwater.broker.server.runtime.group.Groups;
import io.highwater.broker.server.runtime.shard.Background;
import io.highwater.broker.server.security.Rights;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the topics of consumers' regular expressions, among those that the consumer may describe. That happens in the
/// background, and for each user one at a time, so that one user's expressions delay no other's. A search that
/// is passed over is asked for again by the member's next heartbeat.
///
/// Thread-safety: any thread.
final class RegexSearches {
    private static final Logger LOG = LoggerFactory.getLogger(RegexSearches.class);

    private final Groups groups;
    private final Background background;
    private final Set<String> busyUsers = ConcurrentHashMap.newKeySet();

    RegexSearches(Groups groups, Background background) {
        this.groups = groups;
        this.background = background;
    }

    /// @param version of the topics, from about when the call got its rights
    void start(Call call, String groupId, String regex, long version) {
        String user = call.user();
        if (!busyUsers.add(user)) {
            return;
        }
        background
                .compute(call.shard(), () -> search(call.rights(), regex))
                .thenCompose(topics -> groups.regexResolved(groupId, regex, topics, version))
                .whenComplete((_, error) -> {
                    busyUsers.remove(user);
                    if (error != null) {
                        LOG.atWarn()
                                .addKeyValue("group", "%.250s".formatted(groupId))
                                .setCause(error)
                                .log("the topics of a regular expression could not be found");
                    }
                });
    }

    private List<String> search(Rights rights, String regex) {
        // Only a log that Apache Kafka has written can have an expression that is too large.
        Predicate<String> pattern = ClientPattern.compile(regex)
                .orElseThrow(() ->
                        new IllegalArgumentException(ClientPattern.flaw(regex).orElse("")));
        return groups.consumerGroups()
                .names()
                .filter(name -> rights.has(DESCRIBE, TOPIC, name))
                .filter(pattern)
                .toList();
    }
}
