/// Wires the outbox into a Spring Boot application. It adds beans of its own types only, and changes no setting.
@NullMarked
package io.highwater.outbox.boot;

import org.jspecify.annotations.NullMarked;
