package io.highwater.broker.protocol.generator;

import java.util.List;
import java.util.OptionalInt;

/// One message specification file.
///
/// @param kind `request`, `response`, `header`, `data`, `metadata`, `coordinator-key` or `coordinator-value`
/// @param apiKey the API key or record type; empty if the message has none
/// @param listeners the listener types that serve the API; for requests only
/// @param latestStable whether the highest valid version is stable
/// @param commonStructs the structs that several fields use
record MessageSpec(
        String name,
        String kind,
        OptionalInt apiKey,
        List<String> listeners,
        Versions validVersions,
        Versions flexibleVersions,
        boolean latestStable,
        List<Field> fields,
        List<Struct> commonStructs) {
    MessageSpec {
        listeners = List.copyOf(listeners);
        fields = List.copyOf(fields);
        commonStructs = List.copyOf(commonStructs);
    }

    /// A common struct, which is defined separately from the fields of its type.
    record Struct(String name, List<Field> fields) {
        Struct {
            fields = List.copyOf(fields);
        }
    }

    /// Whether the message was removed from the protocol: it has no valid version.
    boolean isDead() {
        return validVersions.isEmpty();
    }
}
