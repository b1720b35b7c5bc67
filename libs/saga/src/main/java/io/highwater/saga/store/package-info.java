/// Stores sagas and their timelines in PostgreSQL, using JDBC in the caller's transaction.
@NullMarked
package io.highwater.saga.store;

import org.jspecify.annotations.NullMarked;
