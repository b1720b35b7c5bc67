/// Commits, fetches and deletes the offsets of all group types.
@NullMarked
package io.highwater.broker.core.group.offset;

import org.jspecify.annotations.NullMarked;
