/// Stock and reservations: the rules ([io.highwater.inventory.stock.StockAvailability]), the services
/// ([io.highwater.inventory.stock.ReservationService], [io.highwater.inventory.stock.StockCountService]) and the
/// repositories they need.
@NullMarked
package io.highwater.inventory.stock;

import org.jspecify.annotations.NullMarked;
