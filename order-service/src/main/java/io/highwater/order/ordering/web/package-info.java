/// REST API for orders. Invalid requests get a problem response (RFC 9457) that names the field and the reason.
@NullMarked
package io.highwater.order.ordering.web;

import org.jspecify.annotations.NullMarked;
