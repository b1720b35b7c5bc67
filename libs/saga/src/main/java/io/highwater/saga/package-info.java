/// Runs sagas in a Spring Boot application: loads and locks one, lets the engine decide, stores what was decided and
/// hands commands to the outbox, in one transaction. Start with [Sagas].
@NullMarked
package io.highwater.saga;

import org.jspecify.annotations.NullMarked;
