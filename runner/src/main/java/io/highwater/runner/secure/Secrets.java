package io.highwater.runner.secure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.highwater.kafka.internal.PropertiesFile;
import io.highwater.runner.PlatformException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The folder with a platform's keys and passwords, readable only by its owner. Each process has a subfolder with just
/// its own secrets, so that a container sees no others.
public record Secrets(Path folder) {
    /// The Kafka super user, used by the brokers themselves and by the runner's commands.
    static final String ADMIN = "admin";

    static final String PASSWORDS = "passwords.properties";
    private static final int PASSWORD_BYTES = 24;

    /// Returns whether the platform was ever started with `--secure`. It stays secured from then on.
    public boolean isSecured() {
        // The password alone would not do: an operator deletes it to have a new one generated.
        return has(ProcessSettings.ADMIN) || passwords().containsKey("kafka." + ADMIN);
    }

    /// Makes the platform secured, and generates the passwords that are missing.
    public void secure() {
        var names = new ArrayList<>(List.of("authority", "connect", "kafka." + ADMIN));
        Account.all().forEach(account -> names.add("kafka." + account.process()));
        generate(names);
        generateDatabasePasswords();
    }

    /// Generates the missing passwords of PostgreSQL and Redis, which every platform has.
    void generateDatabasePasswords() {
        generate(Stream.concat(Stream.of("redis"), Account.roles().stream().map("postgres."::concat))
                .toList());
    }

    private void generate(List<String> names) {
        var passwords = new TreeMap<>(passwords());
        var random = new SecureRandom();
        for (String name : names) {
            var bytes = new byte[PASSWORD_BYTES];
            random.nextBytes(bytes);
            passwords.putIfAbsent(name, HexFormat.of().formatHex(bytes));
        }
        write(PASSWORDS, passwords);
    }

    /// Writes `pgpass` beside the folder, in libpq's format, with the password of every role.
    public void writePgpass(int port) {
        var lines = new StringBuilder();
        new TreeMap<>(passwords()).forEach((name, password) -> {
            if (name.startsWith("postgres.")) {
                for (String host : List.of("localhost", "127.0.0.1")) {
                    lines.append("%s:%s:*:%s:%s\n"
                            .formatted(
                                    host,
                                    port,
                                    name.substring("postgres.".length()),
                                    password.replaceAll("[:\\\\]", "\\\\$0")));
                }
            }
        });
        write(folder.resolveSibling("pgpass"), lines.toString().getBytes(UTF_8));
    }

    /// Returns the named password, or an empty string if it is unknown.
    public String password(String name) {
        return passwords().getOrDefault(name, "");
    }

    private Map<String, String> passwords() {
        return has(PASSWORDS) ? properties(PASSWORDS) : Map.of();
    }

    /// Returns the JDBC credentials of the PostgreSQL superuser.
    public Properties postgresLogin() {
        var login = new Properties();
        login.putAll(Map.of("user", "postgres", "password", password("postgres.postgres")));
        return login;
    }

    /// Returns the Kafka super user's client properties, or an empty map if the platform is not secured.
    public Map<String, String> kafkaLogin() {
        return has(ProcessSettings.ADMIN) ? properties(ProcessSettings.ADMIN) : Map.of();
    }

    /// Returns the path of the named file, if it exists.
    public Optional<Path> file(String name) {
        return Optional.of(folder.resolve(name)).filter(Files::exists);
    }

    boolean has(String name) {
        return file(name).isPresent();
    }

    String read(String name) {
        try {
            return Files.readString(folder.resolve(name));
        } catch (IOException e) {
            throw new PlatformException("cannot read %s: %s".formatted(folder.resolve(name), e), e);
        }
    }

    byte[] bytes(String name) {
        Path file = folder.resolve(name);
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new PlatformException("cannot read " + file + ": " + e, e);
        }
    }

    Map<String, String> properties(String name) {
        try {
            return PropertiesFile.read(folder.resolve(name));
        } catch (IOException e) {
            throw new PlatformException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Writes the properties as ASCII with escapes, which Spring, Kafka's tools and the broker all read alike.
    void write(String name, Map<String, String> settings) {
        var properties = new Properties();
        properties.putAll(settings);
        var bytes = new ByteArrayOutputStream();
        try {
            properties.store(bytes, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        write(name, bytes.toByteArray());
    }

    void write(String name, byte[] content) {
        write(folder.resolve(name), content);
    }

    /// Replaces the file atomically. It has mode 600 from its creation.
    private static void write(Path file, byte[] content) {
        try {
            Path parent = Files.createDirectories(
                    file.getParent(),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.move(
                    Files.write(Files.createTempFile(parent, "secret", ".new"), content, StandardOpenOption.SYNC),
                    file,
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new PlatformException("cannot write " + file + ": " + e, e);
        }
    }

    void remove(String name) {
        try {
            Files.deleteIfExists(folder.resolve(name));
        } catch (IOException e) {
            throw new PlatformException("cannot remove " + folder.resolve(name) + ": " + e, e);
        }
    }

    static String pem(String label, byte[] content) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(label, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content), label);
    }
}
