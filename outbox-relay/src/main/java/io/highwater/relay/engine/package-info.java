/// Changes how Debezium's PostgreSQL connector waits and forms batches. The engine instantiates these classes by name.
///
/// **This package depends on internals** of Debezium, which can change with any release.
/// The relay's README lists them, and what to check on an upgrade.
@NullMarked
package io.highwater.relay.engine;

import org.jspecify.annotations.NullMarked;
