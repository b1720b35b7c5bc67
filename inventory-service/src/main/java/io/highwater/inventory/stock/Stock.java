package io.highwater.inventory.stock;

import io.highwater.contracts.Topics;
import io.highwater.contracts.inventory.StockChanged;
import io.highwater.ledger.LedgerHeaders;
import io.highwater.ledger.RepairRefusedException;
import io.highwater.ledger.SetTimes;
import io.highwater.outbox.OutboxMessage;
import io.highwater.outbox.persistence.Aggregate;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/// The stock of one item, in pieces. Change it only after locking it with [StockRepository#findForUpdate]. Database
/// constraints reject inconsistent quantities.
@Entity
@Table(name = "item")
public class Stock extends Aggregate<String> {
    @Id
    private String sku;

    private int onHand;
    private int reserved;
    private long shipped;
    private Instant countedAt = Instant.EPOCH;

    /// For JPA.
    protected Stock() {}

    /// Creates an item with no reserved pieces.
    public Stock(String sku, int onHand) {
        this.sku = sku;
        this.onHand = onHand;
    }

    @Override
    public String getId() {
        return sku;
    }

    public String sku() {
        return sku;
    }

    /// Returns the number of pieces in the warehouse, including reserved ones.
    public int onHand() {
        return onHand;
    }

    /// Returns the number of pieces on hand that are reserved for orders.
    public int reserved() {
        return reserved;
    }

    /// Returns the number of pieces that were shipped and not returned.
    public long shipped() {
        return shipped;
    }

    public int available() {
        return onHand - reserved;
    }

    void reserve(int quantity) {
        reserved += quantity;
    }

    void release(int quantity) {
        reserved -= quantity;
    }

    /// Removes reserved pieces from the stock.
    void ship(int quantity) {
        onHand -= quantity;
        reserved -= quantity;
        shipped += quantity;
    }

    /// Adds returned pieces back to the stock.
    void restock(int quantity) {
        onHand += quantity;
        shipped -= quantity;
    }

    void count(int nowOnHand, Instant now) {
        onHand = nowOnHand;
        countedAt = SetTimes.next(countedAt, now);
    }

    /// Returns the time of the last count request that this database has stored.
    Instant countedAt() {
        return countedAt;
    }

    /// Adjusts the three quantities by the given differences, for a repair.
    ///
    /// @throws RepairRefusedException if fewer pieces would be on hand than are reserved
    void correct(long onHandBy, long reservedBy, long shippedBy) {
        var lacking = reservedBy - onHandBy - available();
        if (lacking > 0) {
            throw new RepairRefusedException(
                    "%s is oversold by %s: count it, and repair again".formatted(sku, lacking));
        }
        onHand = Math.toIntExact(onHand + onHandBy);
        reserved = Math.toIntExact(reserved + reservedBy);
        shipped += shippedBy;
    }

    /// Returns a `StockChanged` event with the current quantities.
    OutboxMessage changed() {
        return OutboxMessage.of(Topics.INVENTORY_EVENTS, sku, new StockChanged(sku, onHand, reserved));
    }

    /// Returns the event for a shipment or return. A header has the time of the count that preceded it.
    OutboxMessage moved() {
        return changed().withHeader(LedgerHeaders.PREVIOUS_SET_AT, countedAt.toString());
    }

    /// Returns the event for a count, with the headers needed to reapply the count after a restore.
    OutboxMessage counted(Instant previous) {
        return changed()
                .withHeader(LedgerHeaders.PREVIOUS_SET_AT, previous.toString())
                .withHeader(LedgerHeaders.SET_AT, countedAt.toString())
                .withHeader(LedgerHeaders.SHIPPED, Long.toString(shipped));
    }
}
