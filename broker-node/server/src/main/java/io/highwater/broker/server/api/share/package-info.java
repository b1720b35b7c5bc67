/// Handlers of the share group APIs (KIP-932), for members, admin tools and other nodes.
@NullMarked
package io.highwater.broker.server.api.share;

import org.jspecify.annotations.NullMarked;
