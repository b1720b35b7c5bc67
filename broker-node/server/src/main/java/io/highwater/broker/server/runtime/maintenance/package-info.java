/// What has to be done to logs from time to time: retention, compaction, checkpoints, and the
/// search for damage and its repair.
@NullMarked
package io.highwater.broker.server.runtime.maintenance;

import org.jspecify.annotations.NullMarked;
