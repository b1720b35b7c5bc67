/// Creates and migrates the libraries' tables, apart from the application's Flyway or Liquibase.
@NullMarked
package io.highwater.outbox.internal.schema;

import org.jspecify.annotations.NullMarked;
