/// Remote reads with time and size limits, so that a page shows the available data and names the missing parts.
@NullMarked
package io.highwater.console.reading;

import org.jspecify.annotations.NullMarked;
