/// The Kafka listener and the topics of this service.
@NullMarked
package io.highwater.order.ordering.messaging;

import org.jspecify.annotations.NullMarked;
