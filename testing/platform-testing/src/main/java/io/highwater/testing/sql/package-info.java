/// Counts what a use case asks of its database.
@NullMarked
package io.highwater.testing.sql;

import org.jspecify.annotations.NullMarked;
