/// Times each feature through the interface that its users call, at two sizes. See [FeatureBenchmark].
@NullMarked
package io.highwater.features.benchmarks;

import org.jspecify.annotations.NullMarked;
