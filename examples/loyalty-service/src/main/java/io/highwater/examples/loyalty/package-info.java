/// Loyalty points for purchases: an example of an external service that joins the platform.
@NullMarked
package io.highwater.examples.loyalty;

import org.jspecify.annotations.NullMarked;
