package io.highwater.broker.log.segment;

import io.highwater.broker.protocol.record.RecordBatch;

/// A callback for each batch of a scan through a segment.
@FunctionalInterface
public interface BatchVisitor {
    /// Visits a batch's header. The view is valid only during the call.
    void visit(RecordBatch header, int position);
}
