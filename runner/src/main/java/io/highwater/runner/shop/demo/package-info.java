/// The demo: places an order over REST for each path through the platform, and verifies the outcome.
@NullMarked
package io.highwater.runner.shop.demo;

import org.jspecify.annotations.NullMarked;
