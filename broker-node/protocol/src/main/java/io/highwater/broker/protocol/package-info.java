/// The basic types of the Kafka protocol: error codes, ids and API keys. The subpackages handle serialization: `wire`
/// (primitives), `message`, `metadata` and `coordinator` (generated from the published specifications) and `record`
/// (record batches).
@NullMarked
package io.highwater.broker.protocol;

import org.jspecify.annotations.NullMarked;
