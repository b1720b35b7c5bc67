/// Builds and replays read models. Each replay is a generation in the database, and a handler's transaction commits
/// only for the current one, so instances need not hear of a replay before it begins.
@NullMarked
package io.highwater.listeners.internal.readmodel;

import org.jspecify.annotations.NullMarked;
