/// Replays read models on the command line.
@NullMarked
package io.highwater.runner.replay;

import org.jspecify.annotations.NullMarked;
