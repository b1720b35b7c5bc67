package io.highwater.runner.generator;

import io.highwater.runner.PlatformException;

/// Validation shared by service names and project names.
final class Names {
    /// Leaves space for Kubernetes' suffixes within the 63 characters of a DNS label.
    static final int MAX_LENGTH = 40;

    private Names() {}

    /// @param kind "service" or "project", for the error message
    /// @throws PlatformException unless the name is valid for Maven, Docker and DNS
    static void requireLegal(String kind, String text) {
        if (text.length() > MAX_LENGTH) {
            throw new PlatformException("the name of a %s has at most %s characters".formatted(kind, MAX_LENGTH));
        }
        if (!text.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*")) {
            throw refusal(
                    text,
                    "is no legal name. Begin with a letter, and use a to z, digits and single hyphens: gift-cards");
        }
    }

    static PlatformException refusal(String text, String problem) {
        return new PlatformException("'%s' %s".formatted(text.replaceAll("\\p{C}", "?"), problem));
    }
}
