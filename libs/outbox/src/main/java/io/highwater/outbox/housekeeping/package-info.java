/// Deletes expired outbox and inbox rows, to bound the size of their tables.
@NullMarked
package io.highwater.outbox.housekeeping;

import org.jspecify.annotations.NullMarked;
