/// The chaos test: kills, restarts and pauses processes at random under a workload, and then checks its books.
@NullMarked
package io.highwater.runner.chaos;

import org.jspecify.annotations.NullMarked;
