package io.highwater.runner.generator;

import io.highwater.runner.PlatformException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/// The name of a new service, in each of the forms that it takes.
///
/// @param text as in DNS: `gift-cards`
public record ServiceName(String text) {
    /// With the suffixes of Kubernetes it stays within the 63 characters of a DNS label.
    static final int MAX_LENGTH = 40;

    /// @throws PlatformException if one of its forms is illegal or reserved
    public ServiceName {
        if (text.length() > MAX_LENGTH) {
            throw new PlatformException("the name of a service has at most %s characters".formatted(MAX_LENGTH));
        }
        if (!text.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*")) {
            throw refusal(
                    text,
                    "is no legal name. Begin with a letter, and use a to z, digits and single hyphens: gift-cards");
        }
        if (text.matches(".*-\\d+")) {
            throw refusal(text, "ends with a number, as the further instances of a service do");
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

    /// `giftcards`
    String javaPackage() {
        return letters(text);
    }

    /// `GiftCards`
    String javaClass() {
        return Stream.of(text.split("-"))
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
    }

    /// `gift_cards`, also the beginning of its topics.
    public String database() {
        return text.replace('-', '_');
    }

    /// `GIFT_CARDS`
    String variable() {
        return database().toUpperCase(Locale.ROOT);
    }

    /// Whether a Java package, a Spring setting or a file system would take the two for the same.
    boolean collidesWith(String other) {
        return letters(other).equals(letters(text));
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
        return refusal(text, "is reserved in %s; take another name".formatted(owner));
    }

    private static PlatformException refusal(String text, String problem) {
        return new PlatformException("'%s' %s".formatted(text.replaceAll("\\p{C}", "?"), problem));
    }
}
