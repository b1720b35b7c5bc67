/// The Kafka listener and the topics of this service.
@NullMarked
package io.highwater.payment.credit.messaging;

import org.jspecify.annotations.NullMarked;
