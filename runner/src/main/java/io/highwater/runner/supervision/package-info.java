/// Starts processes in order, restarts those that exit, and stops them.
@NullMarked
package io.highwater.runner.supervision;

import org.jspecify.annotations.NullMarked;
