/// The payment service: authorizes an order's amount against the customer's credit, and captures, voids or refunds it.
@NullMarked
package io.highwater.payment;

import org.jspecify.annotations.NullMarked;
