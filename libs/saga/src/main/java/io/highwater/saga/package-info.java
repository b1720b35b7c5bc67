/// Runs sagas in a Spring Boot application. One transaction loads and locks a saga, runs the engine, stores the
/// decision, and appends the commands to the outbox. Start with [Sagas].
@NullMarked
package io.highwater.saga;

import org.jspecify.annotations.NullMarked;
