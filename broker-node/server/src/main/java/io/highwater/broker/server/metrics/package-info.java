/// The node's metrics, and the HTTP endpoints for Prometheus and health checks.
@NullMarked
package io.highwater.broker.server.metrics;

import org.jspecify.annotations.NullMarked;
