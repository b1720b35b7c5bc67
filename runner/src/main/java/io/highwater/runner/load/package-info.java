/// The load test: offers work at a steady rate, and measures how long it takes and what it costs.
@NullMarked
package io.highwater.runner.load;

import org.jspecify.annotations.NullMarked;
