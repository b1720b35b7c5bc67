/// Fail-over benchmarks: how a node that crashes, hangs or is disconnected affects a producer, with real Highwater and
/// Apache Kafka processes. Tests run a few rounds, [io.highwater.broker.benchmarks.failover.FailOver] many.
@NullMarked
package io.highwater.broker.benchmarks.failover;

import org.jspecify.annotations.NullMarked;
