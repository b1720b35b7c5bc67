/// Starts Apache Kafka's Connect worker with the settings and connectors of the platform.
@NullMarked
package io.highwater.connect;

import org.jspecify.annotations.NullMarked;
