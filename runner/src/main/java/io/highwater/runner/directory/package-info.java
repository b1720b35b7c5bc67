/// The run directory: the files through which the runner, its commands and the console share their state.
@NullMarked
package io.highwater.runner.directory;

import org.jspecify.annotations.NullMarked;
