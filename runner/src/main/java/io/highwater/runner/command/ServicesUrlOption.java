package io.highwater.runner.command;

import io.highwater.runner.directory.Addresses;
import io.highwater.runner.launch.ExternalApplication;
import io.highwater.runner.secure.Tokens;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ShopServices;
import java.util.Set;
import picocli.CommandLine.Option;

/// The option of the commands that use only the platform's REST endpoints.
final class ServicesUrlOption {
    @Option(
            names = "--url",
            paramLabel = "URL",
            description =
                    "A platform that another machine or docker compose runs: the address of its order-service, or a"
                            + " pattern such as http://{service}:8080.")
    private String url = "";

    boolean isGiven(Highwater highwater) {
        return !url(highwater).isEmpty();
    }

    Addresses addresses(Highwater highwater) {
        // The token of this data directory is not for other machines. Containers have names without a domain.
        boolean isOwn = !isGiven(highwater)
                || url(highwater).matches("http://(\\{service}|localhost|127\\.0\\.0\\.1)(:\\d+)?/*");
        return (isGiven(highwater) ? Addresses.at(url(highwater)) : Addresses.local(highwater.ports()))
                .with(isOwn ? new Tokens(highwater.directory().secrets()).ofRunner() : Tokens.given());
    }

    /// Names a service that orders need and that was left out of the running platform, before any order waits for it.
    void requireJoined(Highwater highwater) {
        var directory = highwater.directory();
        if (!isGiven(highwater) && directory.runner().isPresent()) {
            ExternalApplication.requireJoined(directory, Set.of(Ports.CONSOLE, ShopServices.INSIGHTS));
        }
    }

    private String url(Highwater highwater) {
        return url.isEmpty() ? highwater.url() : url;
    }
}
