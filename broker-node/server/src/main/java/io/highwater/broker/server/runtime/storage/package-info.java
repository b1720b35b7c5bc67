/// This node's log directories: log placement, checkpoints and disk failure handling. Start at
/// [io.highwater.broker.server.runtime.storage.LogManager].
@NullMarked
package io.highwater.broker.server.runtime.storage;

import org.jspecify.annotations.NullMarked;
