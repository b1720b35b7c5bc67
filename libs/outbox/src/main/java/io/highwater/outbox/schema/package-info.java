/// The scripts of the outbox table, and the exception of a start that is refused.
@NullMarked
package io.highwater.outbox.schema;

import org.jspecify.annotations.NullMarked;
