package io.highwater.relay.engine;

import io.debezium.config.CommonConnectorConfig;
import io.debezium.connector.SourceInfoStructMaker;
import io.debezium.connector.postgresql.SourceInfo;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;

/// Leaves the `source` block of change events empty. The relay reads only the row and the offset, and Debezium would
/// fill, validate and meter the block for every row. Selected with `sourceinfo.struct.maker`.
public final class EmptySourceInfoStructMaker implements SourceInfoStructMaker<SourceInfo> {
    /// The fields that Debezium's metrics read and its snapshots write.
    private static final Schema SCHEMA = SchemaBuilder.struct()
            .field(SourceInfo.TIMESTAMP_KEY, Schema.OPTIONAL_INT64_SCHEMA)
            .field(SourceInfo.SNAPSHOT_KEY, Schema.OPTIONAL_STRING_SCHEMA)
            .field(SourceInfo.TXID_KEY, Schema.OPTIONAL_INT64_SCHEMA)
            .field(SourceInfo.LSN_KEY, Schema.OPTIONAL_INT64_SCHEMA)
            .field(SourceInfo.XMIN_KEY, Schema.OPTIONAL_INT64_SCHEMA)
            .build();

    @Override
    public void init(String connector, String version, CommonConnectorConfig settings) {}

    @Override
    public Schema schema() {
        return SCHEMA;
    }

    @Override
    public Struct struct(SourceInfo source) {
        return new Struct(SCHEMA);
    }
}
