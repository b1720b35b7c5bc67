/// The cluster, through Kafka's protocol and Java client only.
@NullMarked
package io.highwater.console.kafka;

import org.jspecify.annotations.NullMarked;
