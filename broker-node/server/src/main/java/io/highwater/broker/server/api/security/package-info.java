/// SASL authentication, request authorization, and the APIs that manage users and ACLs.
@NullMarked
package io.highwater.broker.server.api.security;

import org.jspecify.annotations.NullMarked;
