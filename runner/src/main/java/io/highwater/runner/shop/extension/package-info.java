/// Plugs the shop into the runner, which discovers it through `ServiceLoader`.
@NullMarked
package io.highwater.runner.shop.extension;

import org.jspecify.annotations.NullMarked;
