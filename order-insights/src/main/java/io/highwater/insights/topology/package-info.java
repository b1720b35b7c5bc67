/// What Kafka Streams does with each event.
@NullMarked
package io.highwater.insights.topology;

import org.jspecify.annotations.NullMarked;
