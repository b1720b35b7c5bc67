/// REST API for credit, for users and demos. Invalid requests get a problem response (RFC 9457).
@NullMarked
package io.highwater.payment.credit.web;

import org.jspecify.annotations.NullMarked;
