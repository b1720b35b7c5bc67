package io.highwater.runner.topology;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;

/// Adds service-specific behaviour that `services.yml` cannot express. Extensions are service providers in the runner's
/// jar. They are called for every service catalog, and must check it for their services themselves.
public interface PlatformExtension {
    List<PlatformExtension> ALL = ServiceLoader.load(PlatformExtension.class).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    /// Returns the classes of additional `./highwater` commands.
    List<Class<?>> commands();

    /// Returns the service names with a special meaning to the extension or console, which projects must avoid.
    List<String> reservedNames();

    /// Returns additional environment variables for an instance's process.
    Map<String, String> environment(Instance instance, Path dataDirectory);

    /// The volume `/data` of a service on Kubernetes.
    ///
    /// @param size in Kubernetes' notation, such as `5Gi`
    /// @param variables the entries of the container's `env` that make the service use it, in YAML
    record Storage(String size, List<String> variables) {}

    /// Returns the service's volume, if it keeps state in files.
    Optional<Storage> storage(String service);

    /// Returns the databases in `init.sql` that no service in the catalog needs. They are not created.
    List<String> unusedDatabases();

    /// Runs after database creation and before the services start. Returns a log message if it did anything.
    Optional<String> prepareDatabases(Ports ports, Properties superuser);

    /// Returns the topics that `up --tiered` retains forever.
    List<String> tieredTopics();

    /// Returns a sample request to print after startup.
    ///
    /// @param curlOptions the `curl` options that every request needs, each preceded by a space
    Optional<String> sampleRequest(Ports ports, String curlOptions);
}
