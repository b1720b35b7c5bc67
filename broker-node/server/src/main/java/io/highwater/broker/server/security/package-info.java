/// Principals and authorization. The subpackages `tls` and `sasl` authenticate clients.
@NullMarked
package io.highwater.broker.server.security;

import org.jspecify.annotations.NullMarked;
