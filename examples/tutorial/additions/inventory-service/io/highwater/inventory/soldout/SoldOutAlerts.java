package io.highwater.inventory.soldout;

import io.highwater.contracts.Topics;
import io.highwater.contracts.inventory.StockChanged;
import io.highwater.outbox.Outbox;
import io.highwater.outbox.consume.TopicSettings;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.KafkaListener;

/// Publishes [SoldOut] for each stock change that leaves no piece available.
@Configuration(proxyBeanMethods = false)
public class SoldOutAlerts {
    public static final String TOPIC = "stock_alerts";

    private final Outbox outbox;

    SoldOutAlerts(Outbox outbox) {
        this.outbox = outbox;
    }

    @Bean
    NewTopic stockAlerts(TopicSettings topics) {
        return topics.topic(TOPIC);
    }

    @KafkaListener(groupId = "sold-out-alerts", topics = Topics.INVENTORY_EVENTS)
    void on(StockChanged stock) {
        if (stock.onHand() == stock.reserved()) {
            outbox.append(TOPIC, stock.sku(), new SoldOut(stock.sku()));
        }
    }
}
