/// REST API for the stock, for users and demos. Invalid requests get a problem response (RFC 9457).
@NullMarked
package io.highwater.inventory.stock.web;

import org.jspecify.annotations.NullMarked;
