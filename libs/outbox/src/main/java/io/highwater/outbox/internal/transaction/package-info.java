/// Ensures that a write is committed, with any transaction manager and connection pool.
@NullMarked
package io.highwater.outbox.internal.transaction;

import org.jspecify.annotations.NullMarked;
