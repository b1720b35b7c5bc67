package io.highwater.console.settings;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/// The root URL of each service in `services.yml`: `highwater.console.NAME`, or else the service's port on localhost.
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

    /// Returns the sorted names of the services that have an address.
    public List<String> services() {
        return List.copyOf(byService.keySet());
    }

    /// Returns the service's root URL, or an empty string if it has none.
    public String of(String service) {
        return byService.getOrDefault(service, "");
    }
}
