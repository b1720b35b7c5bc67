/// Access to the cluster, using only Kafka's protocol and Java client.
@NullMarked
package io.highwater.console.kafka;

import org.jspecify.annotations.NullMarked;
