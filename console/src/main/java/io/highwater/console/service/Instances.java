package io.highwater.console.service;

import io.highwater.console.settings.ConsoleSettings;
import io.highwater.console.settings.ServiceAddresses;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.web.util.UriComponentsBuilder;

/// Finds the instances of a service: in the runner's files `NAME.probe`, `NAME-2.probe` and so on, or in the DNS.
@Component
final class Instances {
    private final ConsoleSettings settings;
    private final ServiceAddresses addresses;
    private final boolean byDns;

    /// @param byDns whether each IP address of a service's host is one of its instances, as in docker compose
    Instances(
            ConsoleSettings settings,
            ServiceAddresses addresses,
            @Value("${highwater.console.instances-by-dns:false}") boolean byDns) {
        this.settings = settings;
        this.addresses = addresses;
        this.byDns = byDns;
    }

    /// Returns the root URLs of all instances, reachable or not. The list is never empty.
    List<String> of(String service) {
        String address = addresses.of(service);
        if (address.isBlank()) {
            return List.of(address);
        }
        if (byDns) {
            return resolve(address);
        }
        var further = Stream.iterate(2, number -> number + 1)
                .map(number -> supervised(service + "-" + number))
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream);
        return Stream.concat(Stream.of(supervised(service).orElse(address)), further)
                .toList();
    }

    private Optional<String> supervised(String process) {
        if (settings.runDirectory().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Files.readString(Path.of(settings.runDirectory(), process + ".probe"))
                    .lines()
                    .findFirst()
                    .map(health -> UriComponentsBuilder.fromUriString(health)
                            .replacePath("")
                            .toUriString());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /// Resolves only IPv4 addresses, so that a dual-stack container counts as one instance.
    private static List<String> resolve(String address) {
        try {
            var found = Stream.of(InetAddress.getAllByName(URI.create(address).getHost()))
                    .filter(Inet4Address.class::isInstance)
                    .map(ip -> UriComponentsBuilder.fromUriString(address)
                            .host(ip.getHostAddress())
                            .toUriString())
                    .sorted()
                    .toList();
            return found.size() > 1 ? found : List.of(address);
        } catch (UnknownHostException _) { // The request itself will report the error.
            return List.of(address);
        }
    }
}
