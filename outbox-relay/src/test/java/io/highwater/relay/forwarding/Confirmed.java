package io.highwater.relay.forwarding;

import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.RecordChangeEvent;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.connect.source.SourceRecord;

/// Records a forwarder's calls to the engine's committer.
final class Confirmed implements DebeziumEngine.RecordCommitter<RecordChangeEvent<SourceRecord>> {
    private final List<String> marks = new ArrayList<>();

    List<String> marks() {
        return marks;
    }

    @Override
    public void markProcessed(RecordChangeEvent<SourceRecord> event) {
        marks.add("processed");
    }

    @Override
    public void markBatchFinished() {
        marks.add("finished");
    }

    @Override
    public void markProcessed(RecordChangeEvent<SourceRecord> event, DebeziumEngine.Offsets offsets) {
        throw new UnsupportedOperationException();
    }

    @Override
    public DebeziumEngine.Offsets buildOffsets() {
        throw new UnsupportedOperationException();
    }
}
