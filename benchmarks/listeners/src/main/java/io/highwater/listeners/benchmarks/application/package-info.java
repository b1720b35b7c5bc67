/// The application that is measured and killed.
@NullMarked
package io.highwater.listeners.benchmarks.application;

import org.jspecify.annotations.NullMarked;
