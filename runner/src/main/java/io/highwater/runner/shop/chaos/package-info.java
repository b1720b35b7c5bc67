/// The chaos test: places orders at a steady rate while processes are killed, restarted and paused at random, and then
/// verifies that every order was processed correctly.
@NullMarked
package io.highwater.runner.shop.chaos;

import org.jspecify.annotations.NullMarked;
