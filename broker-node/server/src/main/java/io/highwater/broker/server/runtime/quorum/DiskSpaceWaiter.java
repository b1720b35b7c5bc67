package io.highwater.broker.server.runtime.quorum;

import io.highwater.broker.log.store.DiskFullException;
import io.highwater.broker.server.runtime.shard.Shard;
import org.slf4j.Logger;

/// Waits for room on a full disk, and says so once. A full disk heals by itself: until then this replica is silent, as
/// if it were slow.
///
/// Thread-safety: none; owned by the controller's shard.
final class DiskSpaceWaiter {
    private static final int CHECK_MS = 1_000;

    private final Shard shard;
    private final Logger log;
    private boolean isMissing;

    /// @param log hears once that there is no room, and once that there is some again
    DiskSpaceWaiter(Shard shard, Logger log) {
        this.shard = shard;
        this.log = log;
    }

    /// Something could not be written.
    ///
    /// @param again tries it once more, in a second
    void await(DiskFullException reason, Runnable again) {
        if (!isMissing) {
            isMissing = true;
            log.atWarn()
                    .addKeyValue("error", reason.getMessage())
                    .log("no room for the metadata log; the node follows the cluster again as soon as there is some");
        }
        shard.schedule(CHECK_MS, again);
    }

    /// What had to wait was written.
    void found() {
        if (isMissing) {
            isMissing = false;
            log.atInfo().log("there is room for the metadata log again");
        }
    }
}
