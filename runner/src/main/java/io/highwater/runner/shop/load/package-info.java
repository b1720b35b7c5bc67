/// The load test: places orders at a steady rate, and measures each until it has finished.
@NullMarked
package io.highwater.runner.shop.load;

import org.jspecify.annotations.NullMarked;
