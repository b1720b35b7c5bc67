/// Measures a slow handler on one partition, and counts its rows after crashes.
@NullMarked
package io.highwater.listeners.benchmarks;

import org.jspecify.annotations.NullMarked;
