package io.highwater.runner.topology;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.catalog.ServiceCatalog;
import io.highwater.catalog.ServiceDefinition;
import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.charset.CharacterCodingException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/// The settings shared by the runner and the Compose file. They are defined in the checkout's `.env`, which Compose
/// reads directly and the build packs into the runner's jar. As in Compose, environment variables take precedence. A
/// service's port and heap come from `services.yml`, unless `.env` or the environment overrides them. In a [Project],
/// its own catalog and `.env` override the packed file.
///
/// @param byName the settings by environment variable name
public record SharedSettings(Map<String, String> byName) {
    private static final String FILE = "/.env";
    private static final String COMPILER = "HIGHWATER_COMPILER";
    private static final String LISTEN_ADDRESS = "HIGHWATER_LISTEN_ADDRESS";

    public SharedSettings {
        byName = Map.copyOf(byName);
    }

    /// Reads the settings, overriding each with the variable of the same name in `environment`.
    public static SharedSettings read(Map<String, String> environment) {
        var file = new Properties();
        file.putAll(ofCatalog());
        try (var content = Objects.requireNonNull(SharedSettings.class.getResourceAsStream(FILE), FILE)) {
            var text = new InputStreamReader(content, UTF_8.newDecoder()).readAllAsString();
            file.load(new StringReader(text.replace("\uFEFF", "")));
        } catch (CharacterCodingException e) {
            throw new PlatformException("cannot read Highwater's .env: it is not in UTF-8", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Project.current().ifPresent(project -> {
            file.putAll(ofCatalog());
            file.putAll(project.variables());
        });
        var settings = new LinkedHashMap<String, String>();
        file.stringPropertyNames()
                .forEach(name -> settings.put(name, environment.getOrDefault(name, file.getProperty(name))));
        return new SharedSettings(settings);
    }

    /// Returns a message for each value in `services.yml` that `.env` overrides.
    public static List<String> overrides() {
        var file = read(Map.of());
        return ofCatalog().entrySet().stream()
                .filter(listed -> !listed.getValue().equals(file.value(listed.getKey())))
                .map(listed -> "%s=%s in .env overrides %s in %s"
                        .formatted(
                                listed.getKey(), file.value(listed.getKey()), listed.getValue(), ServiceCatalog.FILE))
                .toList();
    }

    private static Map<String, String> ofCatalog() {
        var variables = new LinkedHashMap<String, String>();
        for (ServiceDefinition service : ServiceCatalog.current().services()) {
            variables.put(variable("HIGHWATER_PORT_", service.name()), String.valueOf(service.port()));
            variables.put(variable("HIGHWATER_HEAP_", service.name()), service.heap());
        }
        return variables;
    }

    int port(String process) {
        String variable = variable("HIGHWATER_PORT_", process);
        String text = value(variable);
        try {
            int port = Integer.parseInt(text);
            if (port > 0 && port <= 65_535) {
                return port;
            }
        } catch (NumberFormatException e) {
            // Rejected below, like a number out of range.
        }
        throw new PlatformException("%s is '%s' but must be a port from 1 to 65535".formatted(variable, text));
    }

    /// Returns a process's maximum heap size, in the format of `-Xmx`.
    public String heap(String process) {
        String variable = variable("HIGHWATER_HEAP_", process);
        String size = value(variable);
        if (!size.matches("[1-9][0-9]*[mg]")) {
            throw new PlatformException("%s is '%s' but must be a size such as 128m".formatted(variable, size));
        }
        return size;
    }

    /// Returns whether the C2 compiler is enabled, which benefits long-running services.
    public boolean compilesFully() {
        String choice = value(COMPILER);
        return switch (choice) {
            case "quick" -> false;
            case "full" -> true;
            default -> throw new PlatformException("%s is '%s' but must be quick or full".formatted(COMPILER, choice));
        };
    }

    /// Returns the bind address of the services' and brokers' HTTP endpoints. It must include loopback, on which
    /// the runner calls them.
    public String listenAddress() {
        String text = value(LISTEN_ADDRESS);
        try {
            var address = InetAddress.ofLiteral(text);
            if (address.isLoopbackAddress() || address.isAnyLocalAddress()) {
                return text;
            }
        } catch (IllegalArgumentException _) {
            // Rejected below, like the address of a single interface.
        }
        throw new PlatformException(
                "%s is '%s' but must be 127.0.0.1, for this machine only, or 0.0.0.0, for every network it is in"
                        .formatted(LISTEN_ADDRESS, text));
    }

    private String value(String variable) {
        String value = byName.get(variable);
        if (value == null) {
            throw new PlatformException(".env does not define " + variable);
        }
        return value;
    }

    /// Builds a variable name: `HIGHWATER_PORT_` and `gift-cards` give `HIGHWATER_PORT_GIFT_CARDS`.
    public static String variable(String prefix, String process) {
        return prefix + process.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
