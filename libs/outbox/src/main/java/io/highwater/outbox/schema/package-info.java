/// The tables of the libraries, with a history of their own beside the application's Flyway or Liquibase.
@NullMarked
package io.highwater.outbox.schema;

import org.jspecify.annotations.NullMarked;
