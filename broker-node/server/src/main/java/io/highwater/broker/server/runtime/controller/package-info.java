/// This node's share in the controller, and its broker's place in the cluster. Start at
/// [io.highwater.broker.server.runtime.controller.QuorumController].
@NullMarked
package io.highwater.broker.server.runtime.controller;

import org.jspecify.annotations.NullMarked;
