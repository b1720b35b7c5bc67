/// This node's controller, and its broker's cluster membership. Start at
/// [io.highwater.broker.server.runtime.controller.QuorumController].
@NullMarked
package io.highwater.broker.server.runtime.controller;

import org.jspecify.annotations.NullMarked;
