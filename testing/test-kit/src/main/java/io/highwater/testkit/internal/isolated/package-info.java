/// Code that runs in the isolating class loader, with its own Netty, Kafka client and Debezium. Not for use by tests.
@NullMarked
package io.highwater.testkit.internal.isolated;

import org.jspecify.annotations.NullMarked;
