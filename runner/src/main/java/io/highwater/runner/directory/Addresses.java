package io.highwater.runner.directory;

import io.highwater.runner.PlatformException;
import io.highwater.runner.secure.Tokens;
import io.highwater.runner.topology.Instance;
import io.highwater.runner.topology.Ports;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// Resolves the base URLs of the services' REST endpoints.
public interface Addresses {
    /// Returns the service's base URL, without a trailing slash.
    String of(String service);

    /// Returns the bearer token for requests, if one is needed.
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

    /// Returns the addresses of the platform in the data directory, with an operator token if one is needed.
    static Addresses in(RunDirectory directory) {
        return local(directory.ports()).with(new Tokens(directory.secrets()).ofRunner());
    }

    /// Like [#in], but picks a random instance of the service for each request, as a load balancer would.
    static Addresses ofAnyInstanceIn(RunDirectory directory) {
        Addresses any = service -> {
            int count = directory.layout().instancesOf(service).size();
            var instance = new Instance(service, 1 + ThreadLocalRandom.current().nextInt(Math.max(1, count)));
            return local(directory.ports()).of(instance.name());
        };
        return any.with(in(directory).token());
    }

    /// Parses the value of `--url`, in which `{service}` may stand for a service's name.
    ///
    /// @throws PlatformException if it is no HTTP address
    static URI parse(String url) {
        try {
            URI uri = URI.create(url.replace("{service}", "service"));
            if (uri.getHost() != null && ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
                return uri;
            }
        } catch (IllegalArgumentException e) {
            // Rejected below, like a URL with another scheme.
        }
        throw new PlatformException(
                "--url takes an address such as http://localhost:8081 or http://{service}:8080 but got '%s'"
                        .formatted(url));
    }

    /// Returns addresses on `localhost`.
    static Addresses local(Ports ports) {
        return service -> "http://localhost:" + ports.of(service);
    }
}
