/// Runs the topology: one generation that serves queries and, during a rebuild, a second one that catches up.
@NullMarked
package io.highwater.insights.projection;

import org.jspecify.annotations.NullMarked;
