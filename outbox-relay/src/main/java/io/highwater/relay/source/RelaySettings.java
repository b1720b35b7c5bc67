package io.highwater.relay.source;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/// Settings under `highwater.relay`.
///
/// @param bootstrapServers the Kafka bootstrap servers
/// @param dataDirectory the directory with each source's offset file
/// @param quarantineTopic the topic for rows that cannot be sent
/// @param delivery the delivery guarantee
/// @param brokerPatience how long a record may remain unacknowledged before the producer is replaced
/// @param heartbeatInterval how often an idle source confirms its LSN, so that PostgreSQL can remove WAL; twelve times
///     as long while little WAL is retained
/// @param lagInterval how often the slot's lag is queried
/// @param engineMemory the size of the rows that one source may queue in memory; reduced if the heap is too small
/// @param producer properties that are passed unchanged to every producer and admin client; they override
///     `highwater.kafka.*`, which all processes share
/// @param host the default PostgreSQL host for sources
/// @param port the default PostgreSQL port for sources
/// @param user the default PostgreSQL role for sources
/// @param password the default password for sources; if empty, that of a local platform at the source's address, or
///     else `relay`
/// @param sources the sources by name; see {@link Source}
@ConfigurationProperties("highwater.relay")
public record RelaySettings(
        @DefaultValue("localhost:9092") String bootstrapServers,
        @DefaultValue("data/relay") Path dataDirectory,
        @DefaultValue("outbox_quarantine") String quarantineTopic,
        @DefaultValue("auto") DeliveryGuarantee delivery,
        @DefaultValue("2m") Duration brokerPatience,
        @DefaultValue("5s") Duration heartbeatInterval,
        @DefaultValue("5s") Duration lagInterval,
        @DefaultValue("8MB") DataSize engineMemory,
        @DefaultValue Map<String, String> producer,
        @DefaultValue("localhost") String host,
        @DefaultValue("5432") int port,
        @DefaultValue("relay") String user,
        @DefaultValue("") String password,
        @DefaultValue Map<String, SourceSettings> sources) {

    /// @throws IllegalArgumentException if a source is invalid
    public RelaySettings {
        var _ = resolve(sources, host, port, user, password);
    }

    /// The settings of one source. Omitted values default to the relay's settings or derive from the source's name.
    ///
    /// @param enabled whether the source is read; true by default, unless it is built in and another source has a
    ///     `url`
    /// @param builtIn marks the sources that come from `services.yml`
    /// @param url a JDBC URL with one host. It replaces `host`, `port` and `database`, and its parameters, such as
    ///     `sslmode`, are passed to the driver
    public record SourceSettings(
            @Nullable Boolean enabled,
            @DefaultValue("false") boolean builtIn,
            @Nullable String url,
            @Nullable String host,
            @Nullable Integer port,
            @Nullable String database,
            @Nullable String user,
            @Nullable String password,
            @Nullable String slot,
            @DefaultValue("outbox") String publication,
            @DefaultValue("public.outbox_event") String table) {}

    /// Returns one source's queue limit in bytes: `engineMemory`, or less if all sources together could otherwise
    /// fill over half the heap. A source holds up to six times that amount: fetched by a snapshot, queued, in
    /// flight as strings (up to two bytes per character), as records, and in the producer.
    public long queueBytes(long heapBytes) {
        return Math.min(
                engineMemory.toBytes(),
                heapBytes / 2 / 6 / Math.max(1, enabledSources().size()));
    }

    /// Returns the topic that records which quarantined rows are closed.
    public String decisionsTopic() {
        return quarantineTopic + "_decisions";
    }

    /// Returns the sources to read, sorted by name.
    public List<Source> enabledSources() {
        return resolve(sources, host, port, user, password);
    }

    private static List<Source> resolve(
            Map<String, SourceSettings> sources, String host, int port, String user, String password) {
        var readsShop = sources.values().stream().allMatch(source -> source.url() == null);
        var enabled = new ArrayList<Source>();
        new TreeMap<>(sources).forEach((name, own) -> {
            if (!isAlias(name, sources) && or(own.enabled(), readsShop || !own.builtIn() || own.url() != null)) {
                var source = new Source(
                        name,
                        or(own.host(), host),
                        or(own.port(), port),
                        or(own.database(), name),
                        or(own.user(), user),
                        or(own.password(), password),
                        Map.of(),
                        or(own.slot(), "outbox_" + name.replace('-', '_')),
                        own.publication(),
                        own.table());
                enabled.add((own.url() == null ? source : source.at(own.url())).withDefaultPassword());
            }
        });
        return List.copyOf(enabled);
    }

    /// Whether a source is a duplicate binding. Spring binds a file's `loan-service` again if a variable spells it
    /// `LOANSERVICE`, and the built-in `gift_cards` again if a file spells it `gift-cards`.
    private static boolean isAlias(String name, Map<String, SourceSettings> sources) {
        return sources.entrySet().stream()
                .anyMatch(other -> !other.getKey().equals(name)
                        && (other.getKey().replaceAll("[-_]", "").equals(name)
                                || (other.getValue().builtIn() && other.getKey().equals(name.replace('-', '_'))))
                        && other.getValue().equals(sources.get(name)));
    }

    private static <T> T or(@Nullable T value, T otherwise) {
        return value == null ? otherwise : value;
    }
}
