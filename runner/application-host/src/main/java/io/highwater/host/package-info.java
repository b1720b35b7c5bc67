/// Runs several Spring Boot applications in one JVM, with shared classes but separate contexts, resources and logs.
@NullMarked
package io.highwater.host;

import org.jspecify.annotations.NullMarked;
