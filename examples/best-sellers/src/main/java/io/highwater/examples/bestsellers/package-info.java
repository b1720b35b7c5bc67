/// Shipped pieces by item and minute: a table, a join and a window in the DSL of Kafka Streams.
@NullMarked
package io.highwater.examples.bestsellers;

import org.jspecify.annotations.NullMarked;
