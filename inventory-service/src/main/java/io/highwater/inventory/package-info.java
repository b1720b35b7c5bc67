/// The inventory service: reserves, releases, ships and restocks the items of orders.
@NullMarked
package io.highwater.inventory;

import org.jspecify.annotations.NullMarked;
