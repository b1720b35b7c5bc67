/// The shop's workload for the chaos test: orders, and the check that each was processed correctly.
@NullMarked
package io.highwater.runner.shop.chaos;

import org.jspecify.annotations.NullMarked;
