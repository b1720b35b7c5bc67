package io.highwater.broker.server.runtime.group;

import io.highwater.broker.core.group.GroupCoordinator;
import io.highwater.broker.core.group.GroupEffect;
import io.highwater.broker.core.group.RequestContext;
import java.util.List;

/// Passes a request to the group coordinator, which may respond later.
@FunctionalInterface
public interface GroupOperation {
    /// Runs the operation; called on the coordinator's shard.
    List<GroupEffect> ask(GroupCoordinator coordinator, RequestContext context, long nowMs);
}
