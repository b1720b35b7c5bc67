/// Orders and notifications that need an operator.
@NullMarked
package io.highwater.console.shop.attention;

import org.jspecify.annotations.NullMarked;
