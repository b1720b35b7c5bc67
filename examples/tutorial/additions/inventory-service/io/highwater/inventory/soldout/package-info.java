/// The event that the tutorial adds, which is published when an item is sold out.
@NullMarked
package io.highwater.inventory.soldout;

import org.jspecify.annotations.NullMarked;
