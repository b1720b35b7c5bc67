/// Pages to place, find and track orders.
@NullMarked
package io.highwater.console.shop.orders;

import org.jspecify.annotations.NullMarked;
