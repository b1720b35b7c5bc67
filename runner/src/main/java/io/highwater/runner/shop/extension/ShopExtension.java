package io.highwater.runner.shop.extension;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.contracts.Topics;
import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.shop.command.ShopCommand;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.PlatformExtension;
import io.highwater.runner.topology.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/// Contributes the shop's commands and startup steps to the runner.
public final class ShopExtension implements PlatformExtension {
    @Override
    public List<Class<?>> commands() {
        return ShopCommand.ALL;
    }

    @Override
    public List<String> reservedNames() {
        return List.of(ShopServices.ORDER, ShopServices.SAGA, ShopServices.NOTIFICATION, ShopServices.INSIGHTS);
    }

    @Override
    public Map<String, String> environment(Instance instance, Path dataDirectory) {
        return Map.of(
                "HIGHWATER_INSIGHTS_STATE_DIRECTORY",
                dataDirectory.resolve(instance.numbered("insights")).toString());
    }

    @Override
    public Optional<Storage> storage(String service) {
        var variables = List.of(
                "{name: HIGHWATER_INSIGHTS_STATE_DIRECTORY, value: /data}",
                "{name: HIGHWATER_INSIGHTS_ADVERTISED_HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}}");
        return service.equals(ShopServices.INSIGHTS) ? Optional.of(new Storage("5Gi", variables)) : Optional.empty();
    }

    @Override
    public List<String> unusedDatabases() {
        return Stream.of("orders", "inventory", "payments", "sagas", "notifications")
                .filter(database -> !ServiceCatalog.current().databases().contains(database))
                .toList();
    }

    @Override
    public Optional<String> prepareDatabases(Ports ports, Properties superuser) {
        return !ports.hasConnect() && ConnectSlot.drop(ports.of(Ports.POSTGRES), superuser)
                ? Optional.of("dropped the replication slot of an earlier start with --connect")
                : Optional.empty();
    }

    @Override
    public List<String> tieredTopics() {
        return takesOrders() ? List.of(Topics.ORDERS_EVENTS) : List.of();
    }

    @Override
    public Optional<String> sampleRequest(Ports ports, String curlOptions) {
        return takesOrders() ? Optional.of("""
            to place an order:
            curl localhost:%s/orders%s -H 'Content-Type: application/json' \
            -d '{"userId": "alice", "lines": [{"sku": "book", "quantity": 1}]}'\
            """.formatted(ports.of(ShopServices.ORDER), curlOptions)) : Optional.empty();
    }

    private static boolean takesOrders() {
        return ServiceCatalog.current().has(ShopServices.ORDER);
    }
}
