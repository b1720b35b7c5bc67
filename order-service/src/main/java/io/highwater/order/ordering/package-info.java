/// Orders: the rules ([io.highwater.order.ordering.Order]), the services ([io.highwater.order.ordering.OrderService],
/// [io.highwater.order.ordering.OrderCommandHandler]) and their repositories. The adapters are in the subpackages.
@NullMarked
package io.highwater.order.ordering;

import org.jspecify.annotations.NullMarked;
