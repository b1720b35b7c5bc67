/// Kafka client settings and connection diagnostics, shared by the services, the relay and the runner.
@NullMarked
package io.highwater.kafka.internal;

import org.jspecify.annotations.NullMarked;
