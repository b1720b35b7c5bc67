/// The API for embedding the relay: settings, status, database and cluster access, and the entry point `Relays`.
@NullMarked
package io.highwater.relay.source;

import org.jspecify.annotations.NullMarked;
