/// Measures outboxes with the same application, PostgreSQL and broker.
@NullMarked
package io.highwater.relay.benchmarks;

import org.jspecify.annotations.NullMarked;
