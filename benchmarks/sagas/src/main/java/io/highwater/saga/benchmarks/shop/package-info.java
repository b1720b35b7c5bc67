/// The shop's business logic, which is the same for all contestants.
@NullMarked
package io.highwater.saga.benchmarks.shop;

import org.jspecify.annotations.NullMarked;
