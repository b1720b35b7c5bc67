/// Periodic log maintenance: retention, compaction, checkpoints, scrubbing and repair.
@NullMarked
package io.highwater.broker.server.runtime.maintenance;

import org.jspecify.annotations.NullMarked;
