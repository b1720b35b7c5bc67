package io.highwater.runner.secure;

import io.highwater.contracts.Topics;
import io.highwater.kafka.redrive.DeadLetterTopics;
import io.highwater.runner.topology.Ports;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/// What one process may do. Its name is also that of its Kafka user and of its consumer group.
///
/// @param role     its user in PostgreSQL, which owns the database of that name; empty for a process without one
/// @param reads    the topics that it consumes; it may write their dead letters
/// @param declares the topics of its outbox; it may create them, and only the relay may write them
record Account(String process, String role, List<String> reads, List<String> declares) {
    private static final List<String> OF_NOTIFICATIONS = List.of(Topics.NOTIFICATIONS_DLQ, Topics.NOTIFICATIONS_PARKED);

    static final List<Account> ALL = List.of(
            new Account(Ports.ORDER, "orders", List.of(Topics.ORDER_COMMANDS), List.of(Topics.ORDERS_EVENTS)),
            new Account(
                    Ports.INVENTORY,
                    "inventory",
                    List.of(Topics.INVENTORY_COMMANDS, Topics.ORDERS_EVENTS),
                    List.of(Topics.INVENTORY_EVENTS, Topics.SAGA_REPLIES)),
            new Account(
                    Ports.PAYMENT,
                    "payments",
                    List.of(Topics.PAYMENT_COMMANDS),
                    List.of(Topics.PAYMENT_EVENTS, Topics.SAGA_REPLIES)),
            new Account(
                    Ports.SAGA,
                    "sagas",
                    List.of(Topics.ORDERS_EVENTS, Topics.SAGA_REPLIES),
                    List.of(Topics.ORDER_COMMANDS, Topics.INVENTORY_COMMANDS, Topics.PAYMENT_COMMANDS)),
            new Account(Ports.NOTIFICATION, "notifications", List.of(Topics.ORDERS_EVENTS), OF_NOTIFICATIONS),
            new Account(Ports.DEAD_LETTER_WORKER, "notifications", List.of(Topics.NOTIFICATIONS_DLQ), OF_NOTIFICATIONS),
            new Account(
                    Ports.RELAY,
                    "relay",
                    List.of(),
                    List.of("outbox_quarantine", "outbox_quarantine_decisions", "__outbox_positions")),
            new Account(Ports.CONSOLE, "", List.of(), List.of()),
            new Account(Ports.INSIGHTS, "", List.of(Topics.ORDERS_EVENTS), List.of()),
            new Account(Ports.CONNECT, "relay", List.of(Topics.ORDERS_EVENTS), List.of()));

    /// Kafka Streams and Kafka Connect name their topics, groups and transactions themselves, with these prefixes.
    private static final Map<String, String> PREFIXES =
            Map.of(Ports.INSIGHTS, "order-insights-", Ports.CONNECT, "connect-");

    static List<Account> inPostgres() {
        return ALL.stream().filter(account -> !account.role.isEmpty()).toList();
    }

    boolean isRelay() {
        return role.equals("relay");
    }

    boolean usesRedis() {
        return role.equals("notifications");
    }

    Set<AclBinding> acls() {
        var acls = new LinkedHashSet<AclBinding>();
        declares.forEach(topic -> acls.addAll(onTopic(topic, AclOperation.CREATE, AclOperation.DESCRIBE)));
        for (String topic : reads) {
            acls.addAll(onTopic(topic, AclOperation.CREATE, AclOperation.READ));
            acls.addAll(onTopic(
                    topic + DeadLetterTopics.SUFFIX,
                    AclOperation.CREATE,
                    AclOperation.WRITE,
                    AclOperation.DESCRIBE_CONFIGS));
            acls.add(allow(new ResourcePattern(ResourceType.GROUP, process, PatternType.LITERAL), AclOperation.READ));
        }
        if (PREFIXES.containsKey(process)) {
            for (ResourceType type : List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)) {
                acls.add(allow(
                        new ResourcePattern(type, PREFIXES.get(process), PatternType.PREFIXED), AclOperation.ALL));
            }
        }
        if (process.equals(Ports.RELAY)) {
            ALL.stream()
                    .flatMap(account -> account.declares.stream())
                    .forEach(topic -> acls.addAll(
                            onTopic(topic, AclOperation.WRITE, AclOperation.READ, AclOperation.DESCRIBE_CONFIGS)));
            for (String kept : List.of("outbox_quarantine", "outbox_quarantine_decisions")) {
                acls.addAll(onTopic(kept, AclOperation.ALTER_CONFIGS, AclOperation.DESCRIBE_CONFIGS));
            }
            acls.add(allow(
                    new ResourcePattern(ResourceType.TRANSACTIONAL_ID, process + "-", PatternType.PREFIXED),
                    AclOperation.WRITE));
        }
        if (process.equals(Ports.CONSOLE)) {
            acls.addAll(ofConsole());
        }
        return acls;
    }

    /// It sees everything, and writes its audit and the topics to which dead letters go back.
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
        ALL.stream()
                .flatMap(account -> account.reads.stream())
                .forEach(topic -> acls.addAll(onTopic(topic, AclOperation.WRITE)));
        return acls;
    }

    private List<AclBinding> onTopic(String topic, AclOperation... operations) {
        var pattern = new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL);
        return Stream.of(operations).map(operation -> allow(pattern, operation)).toList();
    }

    private AclBinding allow(ResourcePattern pattern, AclOperation operation) {
        return new AclBinding(
                pattern, new AccessControlEntry("User:" + process, "*", operation, AclPermissionType.ALLOW));
    }
}
