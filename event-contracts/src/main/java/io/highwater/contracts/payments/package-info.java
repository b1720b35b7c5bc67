/// Commands, replies and events of the payment service.
@NullMarked
package io.highwater.contracts.payments;

import org.jspecify.annotations.NullMarked;
