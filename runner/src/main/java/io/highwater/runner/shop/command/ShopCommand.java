package io.highwater.runner.shop.command;

import io.highwater.runner.command.PlatformCommand;
import io.highwater.runner.shop.ShopServices;
import java.util.List;

/// A command that calls services of the shop.
public abstract class ShopCommand extends PlatformCommand {
    public static final List<Class<?>> ALL = List.of(
            DemoCommand.class, LoadCommand.class, ChaosCommand.class, ReconcileCommand.class, RebuildCommand.class);

    ShopCommand() {}

    /// Returns the services involved in processing an order.
    @Override
    protected List<String> requiredServices() {
        return List.of(
                ShopServices.ORDER,
                ShopServices.INVENTORY,
                ShopServices.PAYMENT,
                ShopServices.SAGA,
                ShopServices.NOTIFICATION);
    }
}
