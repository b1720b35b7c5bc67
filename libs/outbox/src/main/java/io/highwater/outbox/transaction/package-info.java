/// Makes sure that a write is committed, whatever transaction managers and pool the application has.
@NullMarked
package io.highwater.outbox.transaction;

import org.jspecify.annotations.NullMarked;
