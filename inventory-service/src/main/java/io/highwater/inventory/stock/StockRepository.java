package io.highwater.inventory.stock;

import jakarta.persistence.LockModeType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;

/// Stores and finds the stock of items.
public interface StockRepository extends Repository<Stock, String> {
    Optional<Stock> findById(String sku);

    /// Returns the items whose SKU sorts after `after`, ordered by SKU. An empty string selects the first page.
    List<Stock> findBySkuGreaterThanOrderBySku(String after, Limit limit);

    /// Finds items and locks them in SKU order until the transaction ends. Unknown SKUs are ignored. To avoid
    /// deadlocks, a transaction's first call must name all items that it will change.
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT s FROM Stock s WHERE s.sku IN :skus ORDER BY s.sku")
    List<Stock> findForUpdate(Collection<String> skus);

    /// Creates an item unless it exists.
    ///
    /// @return 0 if the item exists, possibly created by a concurrent transaction
    @Modifying
    @Query(nativeQuery = true, value = """
        INSERT INTO item (sku, on_hand) VALUES (:sku, :onHand) ON CONFLICT DO NOTHING\
        """)
    int create(String sku, int onHand);
}
