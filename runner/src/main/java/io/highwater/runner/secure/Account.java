package io.highwater.runner.secure;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.kafka.deadletter.DeadLetterTopics;
import io.highwater.runner.topology.Ports;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// The permissions of one process, whose name is also that of its Kafka user and consumer group. It manages the dead
/// letters of its input topics. It may create its outbox topics, but only the relay may write to them.
record Account(ServiceDefinition service) {
    static List<Account> all() {
        return ServiceCatalog.current().services().stream().map(Account::new).toList();
    }

    /// Returns the PostgreSQL roles that have a password. `relay` exists even if no listed process uses it.
    static List<String> roles() {
        return Stream.concat(Stream.of("postgres", "relay"), ServiceCatalog.current().databases().stream())
                .toList();
    }

    String process() {
        return service.name();
    }

    /// Returns the process's PostgreSQL role, or an empty string if it has none.
    String role() {
        return isRelay() ? "relay" : service.database();
    }

    /// Returns whether the process streams outboxes, as the relay and the Connect worker do.
    boolean isRelay() {
        return List.of(Ports.RELAY, Ports.CONNECT).contains(process());
    }

    Set<AclBinding> acls() {
        var acls = new LinkedHashSet<AclBinding>();
        service.writes().forEach(topic -> acls.addAll(onTopic(topic, AclOperation.CREATE, AclOperation.DESCRIBE)));
        for (String topic : service.reads()) {
            acls.addAll(onTopic(topic, AclOperation.CREATE, AclOperation.READ, AclOperation.DESCRIBE_CONFIGS));
            acls.addAll(onTopic(
                    topic + DeadLetterTopics.SUFFIX,
                    AclOperation.CREATE,
                    AclOperation.READ,
                    AclOperation.WRITE,
                    AclOperation.DELETE,
                    AclOperation.DESCRIBE_CONFIGS,
                    AclOperation.ALTER_CONFIGS));
            acls.addAll(onTopic(DeadLetterTopics.AUDIT, AclOperation.READ));
            acls.addAll(onTopic(DeadLetterTopics.RESULTS, AclOperation.READ, AclOperation.WRITE));
            for (String group : service.groups()) {
                acls.add(allow(new ResourcePattern(ResourceType.GROUP, group, PatternType.LITERAL), AclOperation.READ));
            }
        }
        if (!service.prefix().isEmpty()) {
            for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)) {
                acls.add(allow(new ResourcePattern(type, service.prefix(), PatternType.PREFIXED), AclOperation.ALL));
            }
        }
        if (process().equals(Ports.RELAY)) {
            all().stream()
                    .flatMap(account -> account.service.writes().stream())
                    .forEach(topic -> acls.addAll(
                            onTopic(topic, AclOperation.WRITE, AclOperation.READ, AclOperation.DESCRIBE_CONFIGS)));
            for (String kept : List.of("outbox_quarantine", "outbox_quarantine_decisions")) {
                acls.addAll(onTopic(kept, AclOperation.ALTER_CONFIGS, AclOperation.DESCRIBE_CONFIGS));
            }
            acls.add(allow(
                    new ResourcePattern(ResourceType.TRANSACTIONAL_ID, process() + "-", PatternType.PREFIXED),
                    AclOperation.WRITE));
        }
        if (process().equals(Ports.CONSOLE)) {
            acls.addAll(ofConsole());
        }
        return acls;
    }

    /// The console may read everything, write its audit topics, and purge dead letters.
    private List<AclBinding> ofConsole() {
        var acls = new ArrayList<>(onTopic("*", AclOperation.READ, AclOperation.DESCRIBE_CONFIGS));
        var groups = new ResourcePattern(ResourceType.GROUP, "*", PatternType.LITERAL);
        acls.add(allow(groups, AclOperation.DESCRIBE));
        acls.add(allow(groups, AclOperation.DESCRIBE_CONFIGS));
        var cluster = new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL);
        acls.add(allow(cluster, AclOperation.DESCRIBE));
        acls.add(allow(cluster, AclOperation.DESCRIBE_CONFIGS));
        for (String audit : List.of("console_audit", DeadLetterTopics.AUDIT)) {
            acls.addAll(onTopic(audit, AclOperation.CREATE, AclOperation.WRITE));
        }
        acls.addAll(onTopic(DeadLetterTopics.RESULTS, AclOperation.CREATE));
        all().stream()
                .flatMap(Account::deadLetterTopics)
                .forEach(topic -> acls.addAll(onTopic(topic, AclOperation.WRITE, AclOperation.DELETE)));
        return acls;
    }

    private Stream<String> deadLetterTopics() {
        return Stream.concat(
                service.reads().stream().map(topic -> topic + DeadLetterTopics.SUFFIX),
                Stream.of(service.prefix())
                        .filter(prefix -> !prefix.isEmpty())
                        .map(prefix -> prefix + DeadLetterTopics.OTHER_SUFFIX));
    }

    private List<AclBinding> onTopic(String topic, AclOperation... operations) {
        var pattern = new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL);
        return Stream.of(operations).map(operation -> allow(pattern, operation)).toList();
    }

    private AclBinding allow(ResourcePattern pattern, AclOperation operation) {
        return new AclBinding(
                pattern, new AccessControlEntry("User:" + process(), "*", operation, AclPermissionType.ALLOW));
    }
}
