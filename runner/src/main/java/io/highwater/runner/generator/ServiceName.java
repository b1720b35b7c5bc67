package io.highwater.runner.generator;

import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/// The name of a new service, and the identifiers derived from it.
///
/// @param text the name as a DNS label, such as `gift-cards`
public record ServiceName(String text) {
    /// @throws PlatformException if the name or a derived identifier is illegal or reserved
    public ServiceName {
        Names.requireLegal("service", text);
        if (text.matches(".*-\\d+")) {
            throw Names.refusal(text, "ends with a number, as the further instances of a service do");
        }
        if (SourceVersion.isKeyword(letters(text))) {
            throw reserved(text, "Java");
        }
        Properties reserved = reservedNames();
        for (String owner : reserved.stringPropertyNames()) {
            if (text.matches(reserved.getProperty(owner).replace(' ', '|'))) {
                throw reserved(text, owner);
            }
        }
    }

    /// Returns the package name segment, such as `giftcards`.
    String javaPackage() {
        return letters(text);
    }

    /// Returns the class name prefix, such as `GiftCards`.
    private String javaClass() {
        return Stream.of(text.split("-"))
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
    }

    /// Returns the database name, such as `gift_cards`, which is also the prefix of the service's topics.
    public String database() {
        return text.replace('-', '_');
    }

    /// Returns the form used in environment variables, such as `GIFT_CARDS`.
    private String variable() {
        return database().toUpperCase(Locale.ROOT);
    }

    /// Returns whether the two names would collide as a Java package, a Spring property or a file name.
    boolean collidesWith(String other) {
        return letters(other).equals(letters(text));
    }

    void refuseIf(boolean isTaken, String owner) {
        if (isTaken) {
            throw new PlatformException("the name '%s' is taken by %s".formatted(text, owner));
        }
    }

    /// Returns the replacements that rename a template's service, which must have a one-word name, to this name.
    Map<String, String> inPlaceOf(ServiceName other) {
        return Map.ofEntries(
                Map.entry("database=" + other.text, "database=" + database()),
                Map.entry("@database@", database()),
                Map.entry(other.text + "_", database() + "_"),
                Map.entry(other.text, text),
                Map.entry(other.javaClass(), javaClass()),
                Map.entry(other.variable(), variable()));
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
    }

    private static Properties reservedNames() {
        try (var content = ServiceName.class.getResourceAsStream("reserved-names.properties")) {
            var names = new Properties();
            names.load(content);
            return names;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static PlatformException reserved(String text, String owner) {
        return Names.refusal(text, "is reserved in %s; take another name".formatted(owner));
    }
}
