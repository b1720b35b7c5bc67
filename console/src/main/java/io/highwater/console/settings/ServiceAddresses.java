package io.highwater.console.settings;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/// The root URL of each service of `services.yml`: the setting `highwater.console.NAME`, or else its port on this
/// machine.
@Component
public final class ServiceAddresses {
    private final Map<String, String> byService = new TreeMap<>();

    public ServiceAddresses(Environment environment) {
        for (ServiceDefinition service : ServiceCatalog.current().applications()) {
            String usual = "http://localhost:" + service.port();
            byService.put(service.name(), environment.getProperty("highwater.console." + service.name(), usual));
        }
        byService.remove(ServiceCatalog.CONSOLE);
        byService.values().removeIf(String::isBlank);
    }

    /// Those that have an address, sorted.
    public List<String> services() {
        return List.copyOf(byService.keySet());
    }

    /// Empty for a service without one.
    public String of(String service) {
        return byService.getOrDefault(service, "");
    }
}
