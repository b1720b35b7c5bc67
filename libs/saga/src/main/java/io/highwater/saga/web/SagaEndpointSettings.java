package io.highwater.saga.web;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// Settings of the operator endpoints.
///
/// @param enabled Whether the endpoints exist. They show and change every saga, and the library does not protect them.
/// @param path    Where they are.
@ConfigurationProperties("highwater.saga.endpoints")
record SagaEndpointSettings(
        @DefaultValue("false") boolean enabled,
        @DefaultValue("/sagas") String path) {}
