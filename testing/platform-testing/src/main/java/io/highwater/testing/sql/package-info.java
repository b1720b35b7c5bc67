/// Counts the SQL statements and database round trips of a use case.
@NullMarked
package io.highwater.testing.sql;

import org.jspecify.annotations.NullMarked;
