package io.highwater.broker.simulation;

import io.highwater.broker.core.controller.security.Acl;
import io.highwater.broker.core.controller.security.AclOperation;
import io.highwater.broker.core.controller.security.ResourcePattern.PatternType;
import io.highwater.broker.core.controller.security.ResourceType;
import io.highwater.broker.protocol.ApiKey;
import io.highwater.broker.protocol.message.CreateAclsRequest;
import io.highwater.broker.protocol.message.CreateAclsRequest.AclCreation;
import io.highwater.broker.protocol.message.CreateAclsResponse;
import io.highwater.broker.server.BrokerNode;
import io.highwater.broker.server.security.Principal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The authorization setup of a run. Nodes and operators are super users, and the workload's clients have ACLs, so
/// denying one of them is a violation. The [UnauthorizedClient] has no permissions.
enum Access {
    /// There is no authorizer.
    OPEN,
    /// ACLs allow the workload's user by name; none mentions the unauthorized client.
    BY_NAME,
    /// ACLs allow all users, and a deny ACL excludes the unauthorized client.
    ALL_BUT_ONE;

    private static final String ROOT = "root";
    private static final String APPLICATION = "application";
    private static final Set<String> OPERATORS = Set.of("admin", "operator", "watch", Tiering.WRITER);

    /// Returns the authorizer settings for every node.
    Map<String, String> properties() {
        return this == OPEN
                ? Map.of()
                : Map.of(
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users",
                        Principal.user(ROOT).toString());
    }

    /// Returns the principal of a host's connections. The login itself is not simulated.
    Principal userOf(String host) {
        if (this == OPEN) {
            return Principal.ANONYMOUS;
        }
        boolean isRoot = host.startsWith("node") || OPERATORS.contains(host);
        return Principal.user(
                isRoot ? ROOT : host.equals(UnauthorizedClient.NAME) ? UnauthorizedClient.NAME : APPLICATION);
    }

    /// Creates the ACLs and waits until all nodes have them, on a fiber.
    void grant(String topic, Simulation simulation, List<SimulatedNode> nodes) {
        var admin = new Client("admin", simulation);
        var request = new CreateAclsRequest().creations(acls(topic));
        while (!nodes.stream().allMatch(Access::hasAcls)) {
            try {
                admin.ask(simulation.anyNode(), ApiKey.CREATE_ACLS, 3, request, CreateAclsResponse::read, 5_000);
            } catch (Client.NoAnswerException _) {
                // The node may not have started yet; retry.
            }
            simulation.fibers().sleepMs(20);
        }
    }

    private static boolean hasAcls(SimulatedNode node) {
        BrokerNode broker = node.broker();
        return broker != null
                && !broker.parts().metadata().image().security().acls().byId().isEmpty();
    }

    private List<AclCreation> acls(String topic) {
        String user = this == BY_NAME ? APPLICATION : "*";
        var acls = new ArrayList<>(List.of(
                allow(user, AclOperation.WRITE, ResourceType.TOPIC, topic),
                allow(user, AclOperation.READ, ResourceType.TOPIC, topic),
                allow(user, AclOperation.READ, ResourceType.GROUP, "*"),
                allow(user, AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, "*"),
                // Transactional clients need this to replay transaction markers.
                allow(APPLICATION, AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)));
        if (this == ALL_BUT_ONE) {
            acls.add(allow(UnauthorizedClient.NAME, AclOperation.ALL, ResourceType.TOPIC, topic)
                    .permissionType(code(Acl.Permission.DENY)));
        }
        return acls;
    }

    private static AclCreation allow(String user, AclOperation operation, ResourceType type, String name) {
        return new AclCreation()
                .principal(Principal.user(user).toString())
                .host("*")
                .permissionType(code(Acl.Permission.ALLOW))
                .operation(code(operation))
                .resourceType(code(type))
                .resourcePatternType(code(PatternType.LITERAL))
                .resourceName(name);
    }

    @SuppressWarnings("EnumOrdinal") // these enums are declared in the order of the protocol
    private static byte code(Enum<?> value) {
        return (byte) value.ordinal();
    }
}
