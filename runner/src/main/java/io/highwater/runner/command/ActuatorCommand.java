package io.highwater.runner.command;

import io.highwater.runner.actuator.ActuatorClient;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.topology.Instance;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// Base class of commands that call an Actuator endpoint of each service.
abstract class ActuatorCommand extends PlatformCommand {
    @Option(
            names = "--url",
            paramLabel = "URL",
            description =
                    "The address of the application, or a pattern for all services, such as http://{service}:8080.")
    private String url = "";

    /// Returns a client by name for each of these services, or for the one application that the address names.
    final SequencedMap<String, ActuatorClient> clientsOf(List<String> services) {
        var address = url.isEmpty() ? highwater().url() : url;
        var root = address.replaceAll("/+$", "");
        if (!root.isEmpty()) {
            Addresses.parse(root);
        }
        var clients = new LinkedHashMap<String, ActuatorClient>();
        for (var service : root.isEmpty() || root.contains("{service}") ? services : List.of(root)) {
            var instances = root.isEmpty() ? localInstancesOf(service) : List.of(root.replace("{service}", service));
            clients.put(service, new ActuatorClient(instances, highwater().tokenFor(address)));
        }
        return clients;
    }

    private List<String> localInstancesOf(String service) {
        var instances = highwater().directory().layout().instancesOf(service);
        return Stream.concat(Stream.of(service), instances.stream().map(Instance::name))
                .distinct()
                .map(Addresses.local(highwater().ports())::of)
                .toList();
    }
}
