package io.highwater.runner.directory;

import io.highwater.runner.PlatformException;
import io.highwater.runner.secure.Tokens;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.Ports;
import io.highwater.runner.topology.ShopServices;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// Where the services' REST endpoints are.
public interface Addresses {
    /// The root of a service's endpoints, without a slash at its end.
    String of(String service);

    /// What requests carry as their bearer token.
    default Optional<String> token() {
        return Optional.empty();
    }

    default Addresses with(Optional<String> token) {
        record WithToken(Addresses plain, Optional<String> token) implements Addresses {
            @Override
            public String of(String service) {
                return plain.of(service);
            }
        }
        return new WithToken(this, token);
    }

    /// The platform that runs in a directory, as its operator.
    static Addresses in(RunDirectory directory) {
        return local(directory.ports()).with(new Tokens(directory.secrets()).ofRunner());
    }

    /// As [#in], but each request goes to any instance of its service, as behind a load balancer.
    static Addresses ofAnyInstanceIn(RunDirectory directory) {
        Addresses any = service -> {
            int count = directory.layout().instancesOf(service).size();
            var instance = new Instance(service, 1 + ThreadLocalRandom.current().nextInt(Math.max(1, count)));
            return local(directory.ports()).of(instance.name());
        };
        return any.with(in(directory).token());
    }

    /// Processes of this machine.
    static Addresses local(Ports ports) {
        return service -> "http://localhost:" + ports.of(service);
    }

    /// Services that this process did not start.
    ///
    /// With `{service}` in it, the URL is a pattern for all (`http://{service}:8080` among containers).
    /// Otherwise it is the address of order-service; the others are on the same host, as far from its port
    /// as they usually are.
    static Addresses at(String url) {
        String root = url.replaceAll("/+$", "");
        URI uri = parse(root.replace("{service}", ShopServices.ORDER), url);
        if (root.contains("{service}")) {
            return service -> root.replace("{service}", service);
        }
        Ports usual = Ports.of(0, Map.of());
        int distance = uri.getPort() < 0 ? 0 : uri.getPort() - usual.of(ShopServices.ORDER);
        return service -> "%s://%s:%s".formatted(uri.getScheme(), uri.getHost(), usual.of(service) + distance);
    }

    private static URI parse(String root, String url) {
        try {
            URI uri = URI.create(root);
            if (uri.getHost() != null && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
                return uri;
            }
        } catch (IllegalArgumentException e) {
            // Answered below, together with addresses of other kinds.
        }
        throw new PlatformException(
                "--url takes an address such as http://localhost:8081 or http://{service}:8080 but got '%s'"
                        .formatted(url));
    }
}
