/// Order facts and their aggregates. All are immutable and independent of Kafka.
@NullMarked
package io.highwater.insights.model;

import org.jspecify.annotations.NullMarked;
