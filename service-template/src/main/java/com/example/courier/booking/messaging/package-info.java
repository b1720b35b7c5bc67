/// The listener, and the topics that the service declares.
@NullMarked
package com.example.courier.booking.messaging;

import org.jspecify.annotations.NullMarked;
