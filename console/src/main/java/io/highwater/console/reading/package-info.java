/// Reads from other processes with limits on time and size, so that a page shows what there is and names what is
/// missing.
@NullMarked
package io.highwater.console.reading;

import org.jspecify.annotations.NullMarked;
