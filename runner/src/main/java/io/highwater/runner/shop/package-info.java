/// The runner's shop-specific code. No other package refers to it.
@NullMarked
package io.highwater.runner.shop;

import org.jspecify.annotations.NullMarked;
