/// For entities of Spring Data JPA.
@NullMarked
package io.highwater.outbox.persistence;

import org.jspecify.annotations.NullMarked;
