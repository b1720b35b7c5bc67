/// What the runner prints: the merged log, and the status.
@NullMarked
package io.highwater.runner.output;

import org.jspecify.annotations.NullMarked;
