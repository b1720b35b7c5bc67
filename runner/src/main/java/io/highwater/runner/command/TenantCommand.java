package io.highwater.runner.command;

import io.highwater.runner.PlatformException;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.tenant.TenantAdmin;
import io.highwater.runner.tenant.TenantChanges;
import io.highwater.runner.tenant.TenantDescription;
import io.highwater.runner.topology.Ports;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

@Command(
        name = "tenant",
        header = "Creates, lists, changes and deletes the tenants of a secured cluster.",
        description = {
            "",
            "The users of a tenant see only its topics, groups and transactional ids: see docs/broker/tenants.md.",
            ""
        })
final class TenantCommand extends PlatformCommand {
    @Option(
            names = "--bootstrap-servers",
            paramLabel = "LIST",
            scope = ScopeType.INHERIT,
            description = "The cluster, where the data directory does not know it.")
    private String bootstrapServers = "";

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = ClusterLoginOptions.DESCRIPTION)
    private String commandConfig = "";

    /// Lists the tenants when no subcommand is given.
    @Override
    public Integer call() throws InterruptedException {
        list();
        return 0;
    }

    @Command(name = "create", header = "Creates a tenant with its users and limits.")
    void create(
            @Parameters(paramLabel = "NAME", description = "Such as team-a.") String name, @Mixin TenantOptions options)
            throws InterruptedException {
        if (!name.matches("[a-z0-9][a-z0-9-]{0,31}")) {
            throw new PlatformException(
                    "the name of a tenant has 1 to 32 lower-case ASCII letters, digits and '-', and does not begin with '-'");
        }
        TenantChanges changes = options.changes(List.of());
        try (var admin = connect()) {
            admin.create(name, changes);
            System.out.println("created the tenant " + name);
            if (changes.admins().isEmpty()) {
                System.out.println(
                        "It has no administrator to give its users ACLs: './highwater tenant update %s --admin USER' adds one."
                                .formatted(name));
            }
            resetPasswords(admin, options, changes);
        }
    }

    @Command(name = "update", header = "Adds and removes users of a tenant, and changes its limits.")
    void update(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin TenantOptions options,
            @Option(
                            names = "--remove",
                            paramLabel = "USER",
                            converter = TenantOptions.UserName.class,
                            description = "Removes a user, which is locked from then on. Repeatable.")
                    @Nullable
                    List<String> removed)
            throws InterruptedException {
        TenantChanges changes = options.changes(removed == null ? List.of() : removed);
        try (var admin = connect()) {
            admin.update(name, changes);
            System.out.println("updated the tenant " + name);
            resetPasswords(admin, options, changes);
            String max = changes.properties().getOrDefault("max.partitions", "").strip();
            if (!max.isEmpty() && admin.size(admin.describe(name)).partitions() > Long.parseLong(max)) {
                System.out.println(
                        "It has more partitions than %s. They stay, and new ones are refused.".formatted(max));
            }
        }
    }

    @Command(name = "list", header = "Shows the tenants with their users, limits and topics.")
    void list() throws InterruptedException {
        try (var admin = connect()) {
            List<TenantDescription> tenants = admin.list();
            if (tenants.isEmpty()) {
                System.out.println("there are no tenants");
            }
            for (TenantDescription tenant : tenants) {
                System.out.println(tenant.name() + (tenant.isDeleting() ? " (partly deleted; delete it again)" : ""));
                printRow("prefix", tenant.prefix());
                printRow("has", describe(admin.size(tenant)));
                tenant.admins().forEach(user -> printRow("admin", user));
                tenant.users().forEach(user -> printRow("user", user));
                tenant.limits().forEach((key, value) -> printRow(key.replace('.', '-'), value));
            }
            admin.lockedUsers().forEach(user -> System.out.println("locked user: " + user));
        }
    }

    @Command(name = "delete", header = "Deletes a tenant with all its topics, after asking. Its users are locked.")
    int delete(
            @Parameters(paramLabel = "NAME") String name,
            @Option(
                            names = {"-y", "--yes"},
                            description = "Does not ask.")
                    boolean yes)
            throws InterruptedException {
        try (var admin = connect()) {
            TenantDescription tenant = admin.describe(name);
            if (!yes
                    && !Confirmation.ask("Delete the tenant %s, its %s and all their records?"
                            .formatted(name, describe(admin.size(tenant))))) {
                System.out.println("It is not deleted. --yes deletes it without asking.");
                return 1;
            }
            admin.delete(tenant);
            System.out.println("deleted the tenant %s; its users are locked".formatted(name));
            List<String> left = admin.deleteShareGroups(
                    tenant, () -> System.out.println("waiting for the members of its share groups to time out"));
            if (!left.isEmpty()) {
                throw new PlatformException(
                        "%s share group(s) with the prefix %s still have members; delete them later with kafka-share-groups.sh"
                                .formatted(left.size(), tenant.prefix()));
            }
            return 0;
        }
    }

    @Command(name = "release", header = "Makes a locked user a user outside the tenants, under the cluster's ACLs.")
    void release(@Parameters(paramLabel = "USER", converter = TenantOptions.UserName.class) String user)
            throws InterruptedException {
        try (var admin = connect()) {
            admin.release(user);
            System.out.println("released " + user);
        }
    }

    /// Must run after the users are assigned, so that a new user can never log in outside its tenant.
    private static void resetPasswords(TenantAdmin admin, TenantOptions options, TenantChanges changes)
            throws InterruptedException {
        if (options.wantsNewPasswords()) {
            for (String user : changes.added()) {
                System.out.println("password of %s: %s".formatted(user, admin.resetPassword(user)));
            }
        }
    }

    private static String describe(TenantAdmin.Size size) {
        return "%s topic(s) with %s partition(s)".formatted(size.topics(), size.partitions());
    }

    private static void printRow(String label, String value) {
        System.out.println("  %-20s%s".formatted(label, value));
    }

    private TenantAdmin connect() {
        RunDirectory directory = highwater().directory();
        String given = KafkaClusterOptions.of(bootstrapServers);
        Ports ports =
                given.isEmpty() ? highwater().ports() : highwater().ports().withBootstrapServers(given);
        Map<String, Object> client = commandConfig.isEmpty()
                ? KafkaClusterOptions.client(directory, ports)
                : new HashMap<>(ClusterLoginOptions.of(commandConfig));
        client.put("bootstrap.servers", ports.effectiveBootstrapServers());
        return new TenantAdmin(client);
    }
}
