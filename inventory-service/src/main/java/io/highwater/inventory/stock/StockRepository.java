package io.highwater.inventory.stock;

import io.highwater.outbox.persistence.WithoutFlush;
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

    /// Items in the order of their names, behind `after`; from the first one on when it is empty.
    List<Stock> findBySkuGreaterThanOrderBySku(String after, Limit limit);

    /// Reads items for changing: no other transaction changes them until this one ends. Unknown ones are left out.
    /// They are locked in the order of their names. Against deadlocks, a transaction's first call names all that it
    /// will change, as `ReservationService.lock` does for a batch.
    @WithoutFlush
    @Lock(LockModeType.PESSIMISTIC_WRITE)
    @Query("SELECT s FROM Stock s WHERE s.sku IN :skus ORDER BY s.sku")
    List<Stock> findForUpdate(Collection<String> skus);

    /// Creates an item.
    ///
    /// @return 0 when there is one, made by another transaction perhaps
    @Modifying
    @Query(nativeQuery = true, value = """
        INSERT INTO item (sku, on_hand) VALUES (:sku, :onHand) ON CONFLICT DO NOTHING\
        """)
    int create(String sku, int onHand);
}
