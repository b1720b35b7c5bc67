/// The work that `chaos` and `load` give a platform, and the wait until the platform has done it.
@NullMarked
package io.highwater.runner.workload;

import org.jspecify.annotations.NullMarked;
