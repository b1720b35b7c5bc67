/// The rows of the outbox table: their columns, limits and statements.
@NullMarked
package io.highwater.outbox.internal.row;

import org.jspecify.annotations.NullMarked;
