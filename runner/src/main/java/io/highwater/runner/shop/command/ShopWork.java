package io.highwater.runner.shop.command;

import io.highwater.runner.command.BuiltInWork;
import io.highwater.runner.command.Highwater;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.directory.RunDirectory;
import io.highwater.runner.load.Rounds;
import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.shop.chaos.OrderWorkload;
import io.highwater.runner.shop.demo.ShopClient;
import io.highwater.runner.shop.load.OrderRounds;
import io.highwater.runner.workload.Workload;
import java.util.List;

/// Offers orders to `chaos` and `load`.
public final class ShopWork implements BuiltInWork {
    @Override
    public List<String> servicesOfWorkload() {
        return ShopCommand.SERVICES;
    }

    @Override
    public Workload workload(RunDirectory directory) {
        return new OrderWorkload(
                new ShopClient(Addresses.ofAnyInstanceIn(directory)), directory.kafkaClient(directory.ports()));
    }

    @Override
    public List<String> servicesOfRounds() {
        return List.of(ShopServices.ORDER, ShopServices.INVENTORY, ShopServices.SAGA);
    }

    @Override
    public Rounds rounds(Highwater highwater, String url, boolean audit) throws InterruptedException {
        var option = new ServicesUrlOption(url);
        option.requireJoined(highwater);
        return new OrderRounds(option.addresses(highwater), audit);
    }
}
