package io.highwater.saga.benchmarks.shop;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/// Accepts orders over HTTP, and responds without waiting for their sagas.
@SpringBootApplication(scanBasePackages = "io.highwater.saga.benchmarks")
@RestController
public class ShopApplication {
    private final Shop shop;
    private final SagaStarter saga;

    ShopApplication(Shop shop, SagaStarter saga) {
        this.shop = shop;
        this.saga = saga;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(ShopApplication.class, arguments);
    }

    @PostMapping("/orders")
    void place(@RequestBody PlacedOrder order) {
        shop.place(order, saga);
    }
}
