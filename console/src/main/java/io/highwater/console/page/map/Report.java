package io.highwater.console.page.map;

import java.util.List;

/// The response of `GET /diagnosis`.
///
/// @param gaps the parts that could not be observed; unless this is empty, an empty `stops` proves nothing
/// @param refusing why admission control rejects new requests; empty while it accepts all
/// @param losses the records that listeners have missed within the last day
record Report(List<Cause> stops, List<String> gaps, List<String> refusing, List<String> losses) {
    /// @param kind `service`, `database`, `relay`, `source`, `topic`, `brokers`, `consumer` or `provider`
    record Cause(String kind, String name, String title, String cause) {}
}
