/// Asks the database what `continuity` needs to know, and fills a gap from the table.
@NullMarked
package io.highwater.relay.backfill;

import org.jspecify.annotations.NullMarked;
