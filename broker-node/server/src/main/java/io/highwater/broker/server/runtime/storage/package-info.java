/// The log directories of this node: which log lies where, what was written down about it, and what happens when a disk
/// fails. Start at [io.highwater.broker.server.runtime.storage.LogManager].
@NullMarked
package io.highwater.broker.server.runtime.storage;

import org.jspecify.annotations.NullMarked;
