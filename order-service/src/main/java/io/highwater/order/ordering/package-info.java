/// Orders: the rules ([io.highwater.order.ordering.Order]), the services
/// ([io.highwater.order.ordering.OrderService], [io.highwater.order.ordering.OrderCommandHandler]) and the repositories
/// they need. Adapters are the packages beneath.
@NullMarked
package io.highwater.order.ordering;

import org.jspecify.annotations.NullMarked;
