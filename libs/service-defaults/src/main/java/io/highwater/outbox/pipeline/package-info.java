/// Saves round trips to PostgreSQL: writes whose result is not read are sent with the next query or with the commit.
/// Start at [io.highwater.outbox.pipeline.PipelinedDataSource].
@NullMarked
package io.highwater.outbox.pipeline;

import org.jspecify.annotations.NullMarked;
