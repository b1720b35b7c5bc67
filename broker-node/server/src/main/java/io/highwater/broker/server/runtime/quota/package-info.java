/// Quota enforcement. The quotas are stored in the metadata. The recent usage of each quota is tracked by one shard,
/// and not at all while no quota is set.
@NullMarked
package io.highwater.broker.server.runtime.quota;

import org.jspecify.annotations.NullMarked;
