/// The shop's rounds for the load test, which follow each order until it has finished.
@NullMarked
package io.highwater.runner.shop.load;

import org.jspecify.annotations.NullMarked;
