package io.highwater.runner.command;

import io.highwater.catalog.ServiceCatalog;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// Base class of commands that act on the platform selected by the common options.
public abstract class PlatformCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init") // injected by picocli
    private CommandSpec spec;

    protected final Highwater highwater() {
        return (Highwater) spec.root().userObject();
    }

    /// Returns the services that the command calls. If the catalog lacks one, the command is rejected and hidden.
    protected List<String> requiredServices() {
        return List.of();
    }

    final List<String> missingServices() {
        return requiredServices().stream()
                .filter(service -> !ServiceCatalog.current().has(service))
                .toList();
    }
}
