package io.highwater.outbox.consume;

import io.highwater.outbox.consume.internal.position.PositionTracker;
import io.highwater.outbox.consume.internal.position.StallMonitor;
import io.highwater.outbox.consume.internal.retry.RetryQueues;

/// The sources of the decorators around an application's consumers, from the innermost to the outermost.
record ConsumerDecorators(PositionTracker positions, StallMonitor stalls, RetryQueues retries) {}
