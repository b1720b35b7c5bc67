/// Runs the topology: one generation that answers, and during a rebuild one that catches up.
@NullMarked
package io.highwater.insights.projection;

import org.jspecify.annotations.NullMarked;
