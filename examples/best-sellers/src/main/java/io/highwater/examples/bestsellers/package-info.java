/// Kafka Streams example that counts shipped pieces by item and minute, with a table, a join and a window.
@NullMarked
package io.highwater.examples.bestsellers;

import org.jspecify.annotations.NullMarked;
