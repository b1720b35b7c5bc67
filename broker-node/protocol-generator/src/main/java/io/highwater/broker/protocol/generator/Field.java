package io.highwater.broker.protocol.generator;

import java.util.List;

/// A field of a message specification.
///
/// @param name the name as in the specification, with a capital first letter
/// @param versions the versions that have the field
/// @param nullableVersions the versions in which the field may be null
/// @param taggedVersions the versions in which the field is an optional tagged field
/// @param flexibleVersions the versions with a compact length, if they differ from the message's; otherwise all
/// @param defaultValue the default as written in the specification, empty for none
/// @param ignorable whether the value may be dropped silently in versions without the field
/// @param entityType the kind of entity that the value identifies, such as `topicName`; empty if unspecified
/// @param fields the fields of the struct that this field defines; empty if it defines none
record Field(
        String name,
        Type type,
        Versions versions,
        Versions nullableVersions,
        Versions taggedVersions,
        Versions flexibleVersions,
        int tag,
        String defaultValue,
        boolean ignorable,
        String entityType,
        String about,
        List<Field> fields) {
    Field {
        fields = List.copyOf(fields);
    }

    /// Returns the name of the Java property.
    String property() {
        return Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    boolean isTopicName() {
        return entityType.equals("topicName");
    }

    /// Whether the field contains names that belong to the client's namespace.
    boolean isName() {
        return isTopicName() || entityType.equals("groupId") || entityType.equals("transactionalId");
    }

    boolean isNullable() {
        return !nullableVersions.isEmpty();
    }

    boolean defaultsToNull() {
        return defaultValue.equals("null");
    }
}
