/// Spring Boot connection details for a broker in a container, through `@ServiceConnection` and Docker Compose.
/// Registered in `META-INF/spring.factories`; user code never calls these classes.
@NullMarked
package io.highwater.testcontainers.boot;

import org.jspecify.annotations.NullMarked;
