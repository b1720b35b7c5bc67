/// Commits, reads and removals of offsets, for groups of every kind.
@NullMarked
package io.highwater.broker.core.group.offset;

import org.jspecify.annotations.NullMarked;
