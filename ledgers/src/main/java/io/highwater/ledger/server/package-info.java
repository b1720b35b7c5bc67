/// The routes below `/ledgers`, for a service that has [io.highwater.ledger.server.Ledger] beans.
@NullMarked
package io.highwater.ledger.server;

import org.jspecify.annotations.NullMarked;
