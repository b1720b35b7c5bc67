package io.highwater.order.ordering.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A page of orders, newest first. `nextCursor` selects the next page, and is absent on the last one.
@JsonInclude(JsonInclude.Include.NON_NULL)
record OrderPage(List<OrderResource> orders, @Nullable String nextCursor) {}
