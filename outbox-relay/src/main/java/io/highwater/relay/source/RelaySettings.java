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

/// Settings of the relay; `highwater.relay.*`.
///
/// @param bootstrapServers where the broker is
/// @param dataDirectory   where the position of each source is kept, one file a source
/// @param quarantineTopic where rows go that cannot be sent
/// @param delivery        how often a row may come into the log
/// @param topicPatience   how long a topic may be missing before its rows are quarantined
/// @param brokerPatience  how long a record may wait for its acknowledgement before a new producer is
/// tried
/// @param heartbeatInterval how often an idle source confirms its position, so that PostgreSQL can drop
/// its log; twelve times as long while there is little to drop
/// @param lagInterval     how often the slot is asked how far behind it is
/// @param engineMemory    rows of one source that may wait in memory, in bytes; less if the heap is too small for that
/// @param producer        settings handed to every producer and admin client as they are; they win over
///                        those of `highwater.kafka.*`, which all processes share
/// @param host            PostgreSQL's host, for the sources that name none
/// @param port            PostgreSQL's port, for the sources that name none
/// @param user            the relay's role, for the sources that name none
/// @param password        its password, for the sources that name none
/// @param sources         by name; see {@link Source}
@ConfigurationProperties("highwater.relay")
public record RelaySettings(
        @DefaultValue("localhost:9092") String bootstrapServers,
        @DefaultValue("data/relay") Path dataDirectory,
        @DefaultValue("outbox_quarantine") String quarantineTopic,
        @DefaultValue("auto") DeliveryGuarantee delivery,
        @DefaultValue("1m") Duration topicPatience,
        @DefaultValue("2m") Duration brokerPatience,
        @DefaultValue("5s") Duration heartbeatInterval,
        @DefaultValue("5s") Duration lagInterval,
        @DefaultValue("8MB") DataSize engineMemory,
        @DefaultValue Map<String, String> producer,
        @DefaultValue("localhost") String host,
        @DefaultValue("5432") int port,
        @DefaultValue("relay") String user,
        @DefaultValue("relay") String password,
        @DefaultValue Map<String, SourceSettings> sources) {

    /// @throws IllegalArgumentException if a source is invalid
    public RelaySettings {
        var _ = resolve(sources, host, port, user, password);
    }

    /// The settings of one source. What is left out comes from the relay's settings or from the source's name.
    ///
    /// @param enabled whether it is read. By default it is, unless it is built in and another source has a `url`
    /// @param builtIn marks the sources that come from `services.yml`
    /// @param url     a JDBC URL with one host. It replaces `host`, `port` and `database`, and its parameters, such
    ///                as `sslmode`, go to the driver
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

    /// Bytes of rows that may wait in the queue of one source: `engineMemory`, or less if all sources together could
    /// otherwise fill more than half of the heap. A source holds that much up to six times: fetched by a snapshot,
    /// queued, in flight as text (two bytes for a character at worst), as records, and in the producer.
    public long queueBytes(long heapBytes) {
        return Math.min(
                engineMemory.toBytes(),
                heapBytes / 2 / 6 / Math.max(1, enabledSources().size()));
    }

    /// The sources to read, in the order of their names.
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
                enabled.add(own.url() == null ? source : source.at(own.url()));
            }
        });
        return List.copyOf(enabled);
    }

    /// Spring binds the source `loan-service` of a file a second time if a variable spells it `LOANSERVICE`. So it
    /// does the built-in `gift_cards`, if a file spells it `gift-cards`.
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
