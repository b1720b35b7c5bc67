package io.highwater.runner.shop.command;

import io.highwater.runner.command.Highwater;
import io.highwater.runner.directory.Addresses;
import io.highwater.runner.launch.ExternalApplication;
import io.highwater.runner.shop.ShopServices;
import io.highwater.runner.topology.Ports;
import java.net.URI;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Option;

/// The `--url` option of the commands that call the platform's REST endpoints.
final class ServicesUrlOption {
    @Option(
            names = "--url",
            paramLabel = "URL",
            description =
                    "A platform that another machine or docker compose runs: the address of its order-service, or a"
                            + " pattern such as http://{service}:8080.")
    private String url;

    ServicesUrlOption() {
        this("");
    }

    ServicesUrlOption(String url) {
        this.url = url;
    }

    boolean isGiven(Highwater highwater) {
        return !url(highwater).isEmpty();
    }

    Addresses addresses(Highwater highwater) {

        return (isGiven(highwater) ? at(url(highwater)) : Addresses.local(highwater.ports()))
                .with(highwater.tokenFor(url(highwater)));
    }

    /// Fails fast if a service that orders need was left out of the running platform and is unavailable.
    void requireJoined(Highwater highwater) {
        var directory = highwater.directory();
        if (!isGiven(highwater) && directory.runner().isPresent()) {
            ExternalApplication.requireJoined(directory, Set.of(Ports.CONSOLE, ShopServices.INSIGHTS));
        }
    }

    private String url(Highwater highwater) {
        return url.isEmpty() ? highwater.url() : url;
    }

    /// Resolves service addresses from a `--url` value.
    ///
    /// A URL that contains `{service}` is a pattern for all services (`http://{service}:8080` between containers).
    /// Any other URL is that of order-service; the others are on the same host, with the same port offset.
    static Addresses at(String url) {
        String root = url.replaceAll("/+$", "");
        URI uri = Addresses.parse(url);
        if (root.contains("{service}")) {
            return service -> root.replace("{service}", service);
        }
        Ports usual = Ports.of(0, Map.of());
        int distance = uri.getPort() < 0 ? 0 : uri.getPort() - usual.of(ShopServices.ORDER);
        return service -> "%s://%s:%s".formatted(uri.getScheme(), uri.getHost(), usual.of(service) + distance);
    }
}
