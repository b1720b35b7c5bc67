package io.highwater.runner.launch;

import io.highwater.runner.secure.Secrets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/// Checks the health of a process. Blocks for a few seconds at most.
public interface HealthCheck {
    /// Returns a short description of the problem, or an empty string if the process is healthy.
    String complaint();

    default boolean isWell() {
        return complaint().isEmpty();
    }

    static HealthCheck http(int port, String path) {
        return new Http(URI.create("http://localhost:" + port + path));
    }

    /// Returns a check that reports the first unhealthy part.
    static HealthCheck ofAll(List<ProcessSpec> parts) {
        return () -> parts.stream()
                .filter(part -> !part.health().isWell())
                .findFirst()
                .map(part -> "waits for " + part.name())
                .orElse("");
    }

    static HealthCheck postgres(int port, Secrets secrets) {
        return () -> {
            if (!Sockets.listens("localhost", port)) {
                return "does not accept connections on port " + port;
            }
            DriverManager.setLoginTimeout(3);
            try (var connection = DriverManager.getConnection(
                            "jdbc:postgresql://localhost:" + port + "/postgres", secrets.postgresLogin());
                    var statement = connection.createStatement()) {
                statement.execute("SELECT 1");
                return "";
            } catch (SQLException e) {
                return "28P01".equals(e.getSQLState())
                        ? "refuses the password postgres.postgres in " + secrets.folder()
                        : "does not accept connections on port " + port;
            }
        };
    }

    static HealthCheck redis(int port) {
        return () -> {
            try (var socket = Sockets.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))) {
                socket.setSoTimeout(2_000);
                socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
                byte[] answer = socket.getInputStream().readNBytes(5);
                // If a password is required, Redis replies -NOAUTH.
                return new String(answer, StandardCharsets.US_ASCII).matches("\\+PONG|-NOAU")
                        ? ""
                        : "does not answer PING";
            } catch (IOException e) {
                return "does not answer on port " + port;
            }
        };
    }

    /// Returns a check that passes if any address in `host:port,host:port` accepts connections.
    static HealthCheck anyPort(String addresses) {
        return () -> {
            for (String address : addresses.split(",")) {
                if (accepts(address.strip())) {
                    return "";
                }
            }
            return "does not accept connections at " + addresses;
        };
    }

    private static boolean accepts(String address) {
        int colon = address.lastIndexOf(':');
        try {
            return Sockets.listens(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return false;
        }
    }

    /// A check that passes if the page returns status 200.
    record Http(URI page) implements HealthCheck {
        /// Lazy holder, so that commands that only list the processes do not create an HTTP client.
        private static final class Shared {
            static final HttpClient CLIENT = HttpClient.newBuilder()
                    .connectTimeout(Duration.ofSeconds(3))
                    .build();
        }

        @Override
        public String complaint() {
            if (!Sockets.listens(page.getHost(), page.getPort())) {
                return "does not answer on port " + page.getPort();
            }
            try {
                var response = Shared.CLIENT.send(
                        HttpRequest.newBuilder(page)
                                .timeout(Duration.ofSeconds(5))
                                .build(),
                        BodyHandlers.ofString());
                return response.statusCode() == 200
                        ? ""
                        : "answers " + response.statusCode() + " " + trouble(response.body());
            } catch (IOException e) {
                return "does not answer on port " + page.getPort();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return "was not checked, because the health check was interrupted";
            }
        }

        /// Returns the components of a Spring Boot health response that are not up, or else the whole body.
        static String trouble(String page) {
            try {
                String components = JsonMapper.shared()
                        .readTree(page)
                        .path("components")
                        .propertyStream()
                        .filter(component -> !component
                                .getValue()
                                .path("status")
                                .asString("")
                                .equals("UP"))
                        .map(component -> component.getKey() + " " + component.getValue())
                        .collect(Collectors.joining(", "));
                return components.isEmpty() ? page.strip() : components;
            } catch (JacksonException e) {
                return page.strip();
            }
        }
    }
}
