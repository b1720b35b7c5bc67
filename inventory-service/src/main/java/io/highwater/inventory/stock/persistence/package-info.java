/// Bulk SQL for reservations and stock: retention and reconciliation.
@NullMarked
package io.highwater.inventory.stock.persistence;

import org.jspecify.annotations.NullMarked;
