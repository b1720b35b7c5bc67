/// Request handlers, one per API, each declaring the versions that it supports. Handlers run on the connection's shard
/// and call the runtime. ApiVersions advertises the registered handlers.
@NullMarked
package io.highwater.broker.server.api;

import org.jspecify.annotations.NullMarked;
