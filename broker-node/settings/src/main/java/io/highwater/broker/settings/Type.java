package io.highwater.broker.settings;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The value types of settings, with their codes in the Kafka protocol.
public enum Type {
    BOOLEAN(1, "true or false"),
    STRING(2, "a text"),
    INT(3, "a whole number"),
    SHORT(4, "a whole number"),
    LONG(5, "a whole number"),
    DOUBLE(6, "a number"),
    LIST(7, "a list between commas"),
    CLASS(8, "the name of a class"),
    PASSWORD(9, "a secret");

    private final byte id;
    private final String words;

    Type(int id, String words) {
        this.id = (byte) id;
        this.words = words;
    }

    public byte id() {
        return id;
    }

    /// Describes the type, completing the sentence "the value must be …".
    String words() {
        return words;
    }

    boolean isNumber() {
        return this == INT || this == SHORT || this == LONG || this == DOUBLE;
    }

    /// Parses a value into a [Boolean], [Integer], [Long], [Double], string, or list of non-empty strings.
    ///
    /// @throws IllegalArgumentException if the string is not of this type
    Object parse(String text) {
        String value = text.strip();
        return switch (this) {
            case BOOLEAN -> parseBoolean(value);
            case INT -> Integer.valueOf(value);
            case SHORT -> Integer.valueOf(Short.parseShort(value));
            case LONG -> Long.valueOf(value);
            case DOUBLE -> parseDouble(value);
            case LIST -> parseList(value);
            case STRING, CLASS, PASSWORD -> value;
        };
    }

    private static Boolean parseBoolean(String value) {
        if (value.equalsIgnoreCase("true")) {
            return true;
        }
        if (value.equalsIgnoreCase("false")) {
            return false;
        }
        throw new IllegalArgumentException(value);
    }

    private static Double parseDouble(String value) {
        double number = Double.parseDouble(value);
        if (!Double.isFinite(number)) {
            throw new IllegalArgumentException(value);
        }
        return number;
    }

    static List<String> parseList(String value) {
        var elements = new ArrayList<String>();
        for (String element : elements(value)) {
            if (!element.isEmpty()) {
                elements.add(element);
            }
        }
        return List.copyOf(elements);
    }

    /// Normalizes a value for display: strips whitespace, shortens numbers and removes duplicates from lists.
    String canonical(String text) {
        String value = text.strip();
        return switch (this) {
            case LIST -> String.join(",", new LinkedHashSet<>(elements(value)));
            case BOOLEAN -> value.toLowerCase(Locale.ROOT);
            case INT, SHORT, LONG -> Long.toString(Long.parseLong(value));
            case DOUBLE -> Double.toString(Double.parseDouble(value));
            case STRING, CLASS, PASSWORD -> value;
        };
    }

    /// Splits a list value. An extra comma yields an empty element.
    static List<String> elements(String value) {
        return value.isBlank()
                ? List.of()
                : Stream.of(value.split(",", -1)).map(String::strip).toList();
    }
}
