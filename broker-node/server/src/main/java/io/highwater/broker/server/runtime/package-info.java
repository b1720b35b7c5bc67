/// The runtime around the pure core: shards, their partitions and coordinators, and background threads for blocking
/// work. A package imports only from those below it:
///
/// | package | contents |
/// |---|---|
/// | `controller` | this node's controller, and its cluster membership |
/// | `maintenance` | retention, compaction, checkpoints, scrubbing and repair |
/// | `local` | opens, closes and moves the partitions of this node |
/// | `transaction`, `quota` | transaction coordinators and markers; client quotas |
/// | `group` | group coordinators |
/// | `share` | share partitions and share coordinators |
/// | `coordinator` | finds and loads coordinators of every kind |
/// | `tier` | tiered storage: uploads to and reads from the object store |
/// | `replication` | replica fetchers, ISR changes |
/// | `cluster`, `quorum` | the metadata image; the metadata log |
/// | `partition` | one replica: log, role, waiting requests |
/// | `storage`, `peer` | log directories; other nodes |
/// | `shard` | threads |
@NullMarked
package io.highwater.broker.server.runtime;

import org.jspecify.annotations.NullMarked;
