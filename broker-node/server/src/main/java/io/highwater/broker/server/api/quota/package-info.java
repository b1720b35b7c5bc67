/// Handlers of the client quota APIs.
@NullMarked
package io.highwater.broker.server.api.quota;

import org.jspecify.annotations.NullMarked;
