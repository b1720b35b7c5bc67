/// The Fetch API. Fetch sessions store the partitions that a client reads, so that requests and responses carry only
/// the changes (KIP-227).
@NullMarked
package io.highwater.broker.server.api.fetch;

import org.jspecify.annotations.NullMarked;
