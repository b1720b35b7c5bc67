package io.highwater.console.page.map;

/// Declare a bean of this type to add a node for external providers to the map.
///
/// @param service the caller, whose health reports their circuit breakers; no node if it is not in `services.yml`
public record Providers(String service) {}
