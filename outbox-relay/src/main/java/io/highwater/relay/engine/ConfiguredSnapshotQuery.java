package io.highwater.relay.engine;

import io.debezium.snapshot.spi.SnapshotQuery;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Gives a snapshot the query of a setting. Debezium's own setting for that cannot name a table with a comma.
///
/// Made by the connector through its ServiceLoader.
public final class ConfiguredSnapshotQuery implements SnapshotQuery {
    /// For `snapshot.query.mode.custom.name`.
    public static final String NAME = "given";

    /// The setting with the query.
    public static final String QUERY = "highwater.snapshot.query";

    private String query = "";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void configure(Map<String, ?> settings) {
        query = Objects.requireNonNull(settings.get(QUERY), QUERY).toString();
    }

    @Override
    public Optional<String> snapshotQuery(String table, List<String> columns) {
        return Optional.of(query);
    }
}
