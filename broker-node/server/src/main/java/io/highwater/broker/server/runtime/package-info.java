/// The shell around the pure core: shards, the partitions and coordinators that live on them, and the background
/// threads for everything that may block. Imports point down only:
///
/// | package | holds |
/// |---|---|
/// | `controller` | this node's part in the controller, and its membership in the cluster |
/// | `maintenance` | retention, compaction, checkpoints, scrubbing and repair |
/// | `local` | opens, closes and moves the partitions of this node |
/// | `transaction` | transaction coordinators, markers |
/// | `replication`, `share`, `group`, `quota` | followers, share partitions, group coordinators, what clients may use |
/// | `coordinator` | finds and loads coordinators of every kind |
/// | `cluster`, `quorum` | the image of the cluster; the metadata log behind it |
/// | `partition` | one replica: log, role, waiting requests |
/// | `storage`, `peer` | log directories; other nodes |
/// | `shard` | threads |
@NullMarked
package io.highwater.broker.server.runtime;

import org.jspecify.annotations.NullMarked;
