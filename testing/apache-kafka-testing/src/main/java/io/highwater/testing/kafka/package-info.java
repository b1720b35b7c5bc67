/// Runs Apache Kafka for tests, from its published jars and in separate processes.
@NullMarked
package io.highwater.testing.kafka;

import org.jspecify.annotations.NullMarked;
