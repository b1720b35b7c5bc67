/// Saves round trips to PostgreSQL: writes whose result nobody reads are sent with the next query or with the commit.
/// Start at [io.highwater.outbox.pipeline.PipelinedDataSource].
@NullMarked
package io.highwater.outbox.pipeline;

import org.jspecify.annotations.NullMarked;
