/// Handlers of the transaction and producer id APIs.
@NullMarked
package io.highwater.broker.server.api.transaction;

import org.jspecify.annotations.NullMarked;
