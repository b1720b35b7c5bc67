/// Handlers of the consumer group APIs, which pass each request to the group's coordinator.
@NullMarked
package io.highwater.broker.server.api.group;

import org.jspecify.annotations.NullMarked;
