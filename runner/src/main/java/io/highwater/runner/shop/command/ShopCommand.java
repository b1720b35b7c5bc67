package io.highwater.runner.shop.command;

import io.highwater.runner.command.PlatformCommand;
import io.highwater.runner.shop.ShopServices;
import java.util.List;

/// A command that calls services of the shop.
public abstract class ShopCommand extends PlatformCommand {
    public static final List<Class<?>> ALL = List.of(DemoCommand.class, ReconcileCommand.class, RebuildCommand.class);

    /// The services involved in processing an order.
    static final List<String> SERVICES = List.of(
            ShopServices.ORDER,
            ShopServices.INVENTORY,
            ShopServices.PAYMENT,
            ShopServices.SAGA,
            ShopServices.NOTIFICATION);

    ShopCommand() {}

    @Override
    protected List<String> requiredServices() {
        return SERVICES;
    }
}
