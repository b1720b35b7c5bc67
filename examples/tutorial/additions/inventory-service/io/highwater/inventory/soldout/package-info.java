/// Announces items that are sold out: the event that the tutorial adds.
@NullMarked
package io.highwater.inventory.soldout;

import org.jspecify.annotations.NullMarked;
