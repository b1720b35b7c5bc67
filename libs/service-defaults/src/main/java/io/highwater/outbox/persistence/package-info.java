/// Support for Spring Data JPA entities.
@NullMarked
package io.highwater.outbox.persistence;

import org.jspecify.annotations.NullMarked;
