package io.highwater.runner.tenant;

import io.highwater.kafka.internal.Complaint;
import io.highwater.runner.PlatformException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/// Manages tenants through the settings in `docs/broker/tenants.md`. The broker validates every change. Methods block,
/// and throw a [PlatformException] that states the remedy.
public final class TenantAdmin implements AutoCloseable {
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final Pattern PREFIX_KEY = Pattern.compile("highwater\\.tenant\\.([^.]+)\\.prefix");
    private static final String USER_KEY = "highwater.tenant-user.";
    private static final String LOCKED = "locked";
    private static final int TIMEOUT_MS = 30_000;
    private static final int POLL_MS = 100;
    private static final Duration SESSIONS_END = Duration.ofSeconds(75);
    private static final int SCRAM_ITERATIONS = 4_096;
    private static final int PASSWORD_BYTES = 24;

    private final Map<String, Object> client;
    private final Admin admin;

    /// The number of a tenant's topics and partitions.
    public record Size(int topics, int partitions) {}

    /// @param client the client properties of a super user
    public TenantAdmin(Map<String, Object> client) {
        this.client = new HashMap<>(client);
        this.client.put("request.timeout.ms", TIMEOUT_MS);
        this.client.put("default.api.timeout.ms", TIMEOUT_MS);
        try {
            this.admin = Admin.create(this.client);
        } catch (KafkaException e) {
            throw failure(e);
        }
    }

    /// Returns the tenants, sorted by name.
    public List<TenantDescription> list() throws InterruptedException {
        Map<String, String> settings = settings();
        return settings.keySet().stream()
                .map(PREFIX_KEY::matcher)
                .filter(Matcher::matches)
                .map(key -> key.group(1))
                .filter(name -> !"deleted".equals(settings.get(key(name, "state"))))
                .sorted()
                .map(name -> read(settings, name))
                .toList();
    }

    public TenantDescription describe(String name) throws InterruptedException {
        return find(name)
                .orElseThrow(() -> new PlatformException(
                        "there is no tenant '%s'; './highwater tenant list' shows them".formatted(name)));
    }

    /// Returns the users that are locked because their tenant was deleted or has removed them.
    public List<String> lockedUsers() throws InterruptedException {
        return usersThatAre(settings(), LOCKED);
    }

    /// Counts the topics that this client may describe.
    public Size size(TenantDescription tenant) throws InterruptedException {
        var names = get(admin.listTopics().names()).stream()
                .filter(name -> name.startsWith(tenant.prefix()))
                .toList();
        int partitions = 0;
        for (var topic : admin.describeTopics(names).topicNameValues().values()) {
            // The tenant may have deleted the topic since it was listed.
            partitions += get(topic.toCompletionStage()
                    .toCompletableFuture()
                    .thenApply(found -> found.partitions().size())
                    .exceptionallyCompose(e -> e.getCause() instanceof UnknownTopicOrPartitionException
                            ? CompletableFuture.completedFuture(0)
                            : CompletableFuture.failedFuture(e)));
        }
        return new Size(names.size(), partitions);
    }

    public void create(String name, TenantChanges changes) throws InterruptedException {
        requireSupport();
        if (find(name).isPresent()) {
            throw new PlatformException(
                    "the tenant '%s' exists; './highwater tenant update' changes it".formatted(name));
        }
        Map<String, String> values = values(name, changes);
        values.put(key(name, "state"), "active");
        alter(values);
    }

    public void update(String name, TenantChanges changes) throws InterruptedException {
        TenantDescription tenant = describe(name);
        for (String user : changes.removed()) {
            if (!tenant.hasUser(user)) {
                throw new PlatformException("the tenant '%s' has no user '%s'".formatted(name, user));
            }
        }
        alter(values(name, changes));
    }

    /// Deletes a tenant with its topics and ACLs. The broker needs several requests for a large tenant.
    public void delete(TenantDescription tenant) throws InterruptedException {
        while (find(tenant.name())
                .filter(now -> now.prefix().equals(tenant.prefix()))
                .isPresent()) {
            alter(Map.of(key(tenant.name(), "state"), "deleted"));
            Thread.sleep(POLL_MS);
        }
    }

    /// Deletes the share groups of a deleted tenant, which unlike its other groups never expire. Waits for their
    /// members' sessions to time out.
    ///
    /// @param onWait called once, if a group has members
    /// @return the stored names of the groups that still have members
    public List<String> deleteShareGroups(TenantDescription tenant, Runnable onWait) throws InterruptedException {
        long deadlineNs = System.nanoTime() + SESSIONS_END.toNanos();
        List<String> left = deleteEmptyShareGroups(tenant);
        if (!left.isEmpty()) {
            onWait.run();
        }
        while (!left.isEmpty() && System.nanoTime() - deadlineNs < 0) {
            Thread.sleep(Duration.ofSeconds(1));
            left = deleteEmptyShareGroups(tenant);
        }
        return left;
    }

    private List<String> deleteEmptyShareGroups(TenantDescription tenant) throws InterruptedException {
        var byEmptiness = get(
                        admin.listGroups(ListGroupsOptions.forShareGroups()).all())
                .stream()
                .filter(group -> group.groupId().startsWith(tenant.prefix()))
                .collect(Collectors.partitioningBy(
                        group -> group.groupState().equals(Optional.of(GroupState.EMPTY)),
                        Collectors.mapping(GroupListing::groupId, Collectors.toList())));
        get(admin.deleteShareGroups(byEmptiness.getOrDefault(true, List.of())).all());
        return byEmptiness.getOrDefault(false, List.of());
    }

    /// Unlocks a locked user, which becomes a user outside the tenants.
    public void release(String user) throws InterruptedException {
        if (!lockedUsers().contains(user)) {
            throw new PlatformException(
                    "the user '%s' is not locked; './highwater tenant list' shows those that are".formatted(user));
        }
        alter(Map.of(USER_KEY + user, ""));
    }

    /// Sets a random SCRAM-SHA-512 password for the user, and returns it.
    public String resetPassword(String user) throws InterruptedException {
        var bytes = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(bytes);
        String password = HexFormat.of().formatHex(bytes);
        var scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, SCRAM_ITERATIONS);
        get(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(user, scram, password)))
                .all());
        return password;
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }

    /// Probes with an invalid value. Brokers without tenant support accept any setting, but isolate nothing.
    private void requireSupport() throws InterruptedException {
        try {
            admin.incrementalAlterConfigs(
                            request(Map.of(key("probe", "state"), "invalid")),
                            new AlterConfigsOptions().validateOnly(true))
                    .all()
                    .get();
        } catch (ExecutionException e) {
            if (isInvalidSetting(e.getCause())) {
                return;
            }
            throw failure(e);
        }
        throw new PlatformException(
                "this cluster does not know tenants: all of its nodes must be Highwater's, of this version or newer");
    }

    private Optional<TenantDescription> find(String name) throws InterruptedException {
        return list().stream().filter(tenant -> tenant.name().equals(name)).findFirst();
    }

    private static TenantDescription read(Map<String, String> settings, String name) {
        Map<String, String> own = under(settings, key(name, ""));
        String prefix = Objects.requireNonNull(own.remove("prefix"));
        own.remove("former");
        boolean isDeleting = !"active".equals(own.remove("state"));
        return new TenantDescription(
                name,
                prefix,
                isDeleting,
                usersThatAre(settings, "admin:" + name),
                usersThatAre(settings, "member:" + name),
                own);
    }

    private static List<String> usersThatAre(Map<String, String> settings, String value) {
        return under(settings, USER_KEY).entrySet().stream()
                .filter(user -> user.getValue().equals(value))
                .map(Map.Entry::getKey)
                .toList();
    }

    /// Returns the settings whose keys have the prefix, sorted and with the prefix removed.
    private static Map<String, String> under(Map<String, String> settings, String start) {
        var found = new TreeMap<String, String>();
        settings.forEach((key, value) -> {
            if (key.startsWith(start)) {
                found.put(key.substring(start.length()), value);
            }
        });
        return found;
    }

    private static Map<String, String> values(String name, TenantChanges changes) {
        var values = new HashMap<String, String>();
        changes.admins().forEach(user -> values.put(USER_KEY + user, "admin:" + name));
        changes.users().forEach(user -> values.put(USER_KEY + user, "member:" + name));
        changes.removed().forEach(user -> values.put(USER_KEY + user, LOCKED));
        changes.properties().forEach((property, value) -> values.put(key(name, property), value));
        return values;
    }

    private static String key(String tenant, String property) {
        return "highwater.tenant." + tenant + "." + property;
    }

    private Map<String, String> settings() throws InterruptedException {
        return get(admin.describeConfigs(List.of(ALL_BROKERS)).all()).values().stream()
                .flatMap(config -> config.entries().stream())
                .filter(entry -> entry.value() != null)
                .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }

    private void alter(Map<String, String> values) throws InterruptedException {
        get(admin.incrementalAlterConfigs(request(values)).all());
    }

    private static Map<ConfigResource, Collection<AlterConfigOp>> request(Map<String, String> values) {
        return Map.of(
                ALL_BROKERS,
                values.entrySet().stream()
                        .map(one -> new AlterConfigOp(
                                new ConfigEntry(one.getKey(), one.getValue()),
                                one.getValue().isEmpty() ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET))
                        .toList());
    }

    private <T> T get(Future<T> answer) throws InterruptedException {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw failure(e);
        }
    }

    /// Compares the exact class, because authentication and authorization exceptions are subclasses.
    private static boolean isInvalidSetting(@Nullable Throwable cause) {
        return cause != null && cause.getClass() == InvalidConfigurationException.class;
    }

    private PlatformException failure(Exception thrown) {
        String reason = switch (thrown.getCause()) {
            case Throwable e when isInvalidSetting(e) -> "nothing was changed. " + e.getMessage();
            case ClusterAuthorizationException _ -> "this user may not manage tenants; log in as a super user";
            case null, default ->
                Complaint.of(
                        thrown,
                        String.valueOf(client.get("bootstrap.servers")),
                        String.valueOf(client.getOrDefault("security.protocol", "PLAINTEXT")));
        };
        return new PlatformException(reason, thrown);
    }
}
