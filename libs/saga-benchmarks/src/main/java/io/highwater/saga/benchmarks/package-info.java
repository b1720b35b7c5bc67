/// Starts each contestant, sends it orders, and measures them. Start at [SagaComparison].
@NullMarked
package io.highwater.saga.benchmarks;

import org.jspecify.annotations.NullMarked;
