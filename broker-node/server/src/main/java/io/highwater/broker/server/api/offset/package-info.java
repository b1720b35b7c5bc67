/// Handlers of the offset APIs: ListOffsets, OffsetForLeaderEpoch and DeleteRecords.
@NullMarked
package io.highwater.broker.server.api.offset;

import org.jspecify.annotations.NullMarked;
