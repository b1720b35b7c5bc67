/// The Kafka and application event listeners of both modes.
@NullMarked
package io.highwater.notification.delivery.messaging;

import org.jspecify.annotations.NullMarked;
