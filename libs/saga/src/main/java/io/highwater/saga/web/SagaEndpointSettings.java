package io.highwater.saga.web;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings of the operator endpoints.
///
/// @param enabled Whether to serve the endpoints. They can change any saga, and the library does not protect them.
/// @param path Base path of the endpoints.
@ConfigurationProperties("highwater.saga.endpoints")
record SagaEndpointSettings(
        @DefaultValue("false") boolean enabled,
        @DefaultValue("/sagas") String path) {}
