/// Support for `Idempotency-Key`: a repeated request takes effect once and gets the same response.
@NullMarked
package io.highwater.order.idempotency;

import org.jspecify.annotations.NullMarked;
