/// The three ways to run the shop's steps. A Spring profile selects one.
@NullMarked
package io.highwater.saga.benchmarks.engine;

import org.jspecify.annotations.NullMarked;
