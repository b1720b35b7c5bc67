package io.highwater.runner.secure;

import io.highwater.files.FileFault;
import io.highwater.files.PropertiesFile;
import io.highwater.files.TextFile;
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

/// The folder with a platform's keys and passwords, readable only by its owner. Each process has a subfolder with just
/// its own secrets, so that a container sees no others.
public record Secrets(Path folder) {
    /// The Kafka super user, used by the brokers themselves and by the runner's commands.
    static final String ADMIN = "admin";

    static final String PASSWORDS = "passwords.properties";
    private static final int PASSWORD_BYTES = 24;

    /// Returns whether the platform was ever started with `--secure`. It stays secured from then on.
    public boolean isSecured() {
        return has(PASSWORDS);
    }

    /// Generates the passwords that are missing, and keeps the others.
    public void generatePasswords() {
        var passwords = new TreeMap<>(isSecured() ? properties(PASSWORDS) : Map.<String, String>of());
        var names = new ArrayList<>(List.of("redis", "authority", "connect", "kafka." + ADMIN, "postgres.postgres"));
        Account.all().forEach(account -> names.add("kafka." + account.process()));
        Account.inPostgres().forEach(account -> names.add("postgres." + account.role()));
        var random = new SecureRandom();
        for (String name : names) {
            var bytes = new byte[PASSWORD_BYTES];
            random.nextBytes(bytes);
            passwords.putIfAbsent(name, HexFormat.of().formatHex(bytes));
        }
        write(PASSWORDS, passwords);
    }

    /// Returns the named password, or an empty string if it is unknown or the platform is not secured.
    public String password(String name) {
        return isSecured() ? properties(PASSWORDS).getOrDefault(name, "") : "";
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
            return TextFile.read(folder.resolve(name));
        } catch (IOException e) {
            throw new PlatformException(String.valueOf(e.getMessage()), e);
        }
    }

    byte[] bytes(String name) {
        Path file = folder.resolve(name);
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new PlatformException("cannot read " + file + ": " + FileFault.reason(file, e), e);
        }
    }

    private Map<String, String> properties(String name) {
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

    /// Replaces the file atomically. It has mode 600 from its creation.
    void write(String name, byte[] content) {
        Path file = folder.resolve(name);
        try {
            Path parent = Files.createDirectories(
                    file.getParent(),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Files.move(
                    Files.write(Files.createTempFile(parent, "secret", ".new"), content, StandardOpenOption.SYNC),
                    file,
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new PlatformException("cannot write " + file + ": " + FileFault.reason(file, e), e);
        }
    }

    void remove(String name) {
        try {
            Files.deleteIfExists(folder.resolve(name));
        } catch (IOException e) {
            throw new PlatformException(
                    "cannot remove " + folder.resolve(name) + ": " + FileFault.reason(folder, e), e);
        }
    }

    static String pem(String label, byte[] content) {
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
                .formatted(label, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content), label);
    }
}
