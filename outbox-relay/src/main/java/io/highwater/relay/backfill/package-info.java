/// Queries the database state that `continuity` needs, and backfills gaps from the table.
@NullMarked
package io.highwater.relay.backfill;

import org.jspecify.annotations.NullMarked;
