/// The runner's output: the merged log and the status table.
@NullMarked
package io.highwater.runner.output;

import org.jspecify.annotations.NullMarked;
