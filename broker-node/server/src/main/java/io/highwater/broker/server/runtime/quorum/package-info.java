/// This node's replica in the metadata quorum: executes the effects of [io.highwater.broker.core.raft.Raft] on the
/// log's files and with Kafka's KRaft messages. Start at [io.highwater.broker.server.runtime.quorum.Quorum].
@NullMarked
package io.highwater.broker.server.runtime.quorum;

import org.jspecify.annotations.NullMarked;
