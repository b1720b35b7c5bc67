/// Commands and events of the order service.
@NullMarked
package io.highwater.contracts.orders;

import org.jspecify.annotations.NullMarked;
