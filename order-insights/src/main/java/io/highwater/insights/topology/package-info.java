/// The Kafka Streams topology, with its processors and state stores.
@NullMarked
package io.highwater.insights.topology;

import org.jspecify.annotations.NullMarked;
