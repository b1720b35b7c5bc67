/// Decides which deadlines have passed, and applies them.
@NullMarked
package io.highwater.saga.internal.deadline;

import org.jspecify.annotations.NullMarked;
