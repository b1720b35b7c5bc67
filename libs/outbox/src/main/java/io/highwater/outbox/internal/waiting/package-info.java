/// Lets many callers wait for rows that any instance may change.
@NullMarked
package io.highwater.outbox.internal.waiting;

import org.jspecify.annotations.NullMarked;
