/// The Kafka listener and the topics of this service.
@NullMarked
package io.highwater.inventory.stock.messaging;

import org.jspecify.annotations.NullMarked;
