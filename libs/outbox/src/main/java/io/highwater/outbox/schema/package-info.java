/// Creates and migrates the libraries' tables, with a history separate from the application's Flyway or Liquibase.
@NullMarked
package io.highwater.outbox.schema;

import org.jspecify.annotations.NullMarked;
