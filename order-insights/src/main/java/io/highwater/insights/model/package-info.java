/// What happened to orders, and sums of it. Immutable, and free of Kafka.
@NullMarked
package io.highwater.insights.model;

import org.jspecify.annotations.NullMarked;
