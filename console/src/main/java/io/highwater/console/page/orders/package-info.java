/// Places, finds and follows orders.
@NullMarked
package io.highwater.console.page.orders;

import org.jspecify.annotations.NullMarked;
