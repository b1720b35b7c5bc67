package io.highwater.relay.engine;

import io.debezium.snapshot.spi.SnapshotQuery;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Supplies a snapshot's query from a connector setting, because Debezium's own override setting cannot name a table
/// with a comma. The connector instantiates it through its `ServiceLoader`.
public final class ConfiguredSnapshotQuery implements SnapshotQuery {
    /// The value of `snapshot.query.mode.custom.name` that selects this class.
    public static final String NAME = "given";

    /// The connector setting that holds the query.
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
