package io.highwater.console.page.map;

import java.util.List;

/// The answer of `GET /diagnosis`.
///
/// @param gaps what could not be seen. While there are some, an empty list of stops proves nothing
record Report(List<Cause> stops, List<String> gaps) {
    /// @param kind `service`, `database`, `relay`, `source`, `topic`, `brokers`, `consumer` or `provider`
    record Cause(String kind, String name, String title, String cause) {}
}
