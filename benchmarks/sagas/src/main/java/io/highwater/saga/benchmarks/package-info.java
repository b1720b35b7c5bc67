/// Starts each saga engine, sends it orders, and measures throughput, latency and CPU time. See [SagaComparison].
@NullMarked
package io.highwater.saga.benchmarks;

import org.jspecify.annotations.NullMarked;
