package io.highwater.broker.core.controller.result;

import io.highwater.broker.core.controller.image.MetadataRecord;
import java.util.List;

/// A controller decision. The caller appends the records as one batch, applies them to the image, and then responds.
/// The decision has no effect unless the records are committed.
///
/// @param records the metadata records; empty if nothing changes, or if the request was rejected or only validated
/// @param response the response to send after the commit
public record ControllerResult<R>(List<MetadataRecord> records, R response) {
    public ControllerResult {
        records = List.copyOf(records);
    }
}
