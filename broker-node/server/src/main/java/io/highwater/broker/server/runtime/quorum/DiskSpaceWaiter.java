package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.server.runtime.shard.Shard;
import org.slf4j.Logger;

/// Retries writes to the metadata log while the disk is full, and logs the condition once. It is temporary: until there
/// is space, this replica is unresponsive, like a slow one.
///
/// Thread-safety: none; owned by the controller's shard.
final class DiskSpaceWaiter {
    private static final int CHECK_MS = 1_000;

    private final Shard shard;
    private final Logger log;
    private boolean isMissing;

    /// @param log receives one warning when the disk is full, and one message when it has space again
    DiskSpaceWaiter(Shard shard, Logger log) {
        this.shard = shard;
        this.log = log;
    }

    /// Schedules a retry of a write that failed on a full disk.
    ///
    /// @param again the retry, which runs after one second
    void await(DiskFullException reason, Runnable again) {
        if (!isMissing) {
            isMissing = true;
            log.atWarn()
                    .addKeyValue("error", reason.getMessage())
                    .log("no room for the metadata log; the node follows the cluster again as soon as there is some");
        }
        shard.schedule(CHECK_MS, again);
    }

    /// Records that the retried write succeeded.
    void found() {
        if (isMissing) {
            isMissing = false;
            log.atInfo().log("there is room for the metadata log again");
        }
    }
}
