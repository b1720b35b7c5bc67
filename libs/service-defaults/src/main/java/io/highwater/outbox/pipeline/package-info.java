/// Counts round trips to PostgreSQL: [io.highwater.outbox.pipeline.CountingSockets].
@NullMarked
package io.highwater.outbox.pipeline;

import org.jspecify.annotations.NullMarked;
