package io.highwater.saga.web;

import com.fasterxml.jackson.annotation.JsonRawValue;
import java.util.UUID;

/// The data of a saga.
///
/// @param data the JSON as it is stored, before any migration
record SagaDataResource(UUID sagaId, @JsonRawValue Object data) {}
