/// The requests of share groups (KIP-932): of their members, of tools, and between nodes.
@NullMarked
package io.highwater.broker.server.api.share;

import org.jspecify.annotations.NullMarked;
