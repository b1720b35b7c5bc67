/// The SASL mechanisms, each with a server side for clients and a client side for connections to other nodes.
@NullMarked
package io.highwater.broker.server.security.sasl;

import org.jspecify.annotations.NullMarked;
