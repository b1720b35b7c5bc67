package io.highwater.runner.generator;

import io.highwater.runner.PlatformException;
import java.util.Map;
import javax.lang.model.SourceVersion;

/// The name of a package for new code, which also serves as a Maven group.
public record JavaPackage(String text) {
    private static final int MAX_LENGTH = 200;

    /// @throws PlatformException if the name is reserved, or is invalid for Java or a file system
    public JavaPackage {
        if (text.length() > MAX_LENGTH
                || !text.matches("[a-z][a-z0-9_]*(\\.[a-z_][a-z0-9_]*)*")
                || !SourceVersion.isName(text)) {
            throw Names.refusal(
                    text,
                    "is no legal package. Join words with dots, each of a to z, digits and _, with no digit first and"
                            + " no Java keyword: --package com.example.clinic");
        }
        if (text.matches("(java|io\\.highwater)(\\..*)?")) {
            throw Names.refusal(
                    text, "is the package of others (Java or Highwater); choose another one with --package");
        }
    }

    JavaPackage child(String name) {
        return new JavaPackage(text + "." + name);
    }

    /// Returns the replacements that move a template's code to this package, in file contents and paths.
    Map<String, String> inPlaceOf(String other) {
        return Map.of(other, text, other.replace('.', '/'), text.replace('.', '/'));
    }
}
