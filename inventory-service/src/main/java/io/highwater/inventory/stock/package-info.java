/// Stock and reservations: the rules ([io.highwater.inventory.stock.StockAvailability]), the use cases
/// ([io.highwater.inventory.stock.ReservationService], [io.highwater.inventory.stock.StockCountService]) and the ports
/// they need.
@NullMarked
package io.highwater.inventory.stock;

import org.jspecify.annotations.NullMarked;
