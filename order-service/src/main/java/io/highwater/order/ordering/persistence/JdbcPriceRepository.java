package io.highwater.order.ordering.persistence;

import io.highwater.order.ordering.PriceRepository;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Repository;

/// Reads prices from the table `price`.
@Repository
class JdbcPriceRepository implements PriceRepository {
    private final JdbcClient jdbc;

    JdbcPriceRepository(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public Map<String, Long> unitPricesCents(Collection<String> skus) {
        var prices = new HashMap<String, Long>();
        jdbc.sql("SELECT sku, unit_price_cents FROM price WHERE sku = ANY (:skus)")
                .param("skus", skus.toArray(String[]::new))
                .query(row -> {
                    prices.put(row.getString("sku"), row.getLong("unit_price_cents"));
                });
        return prices;
    }
}
