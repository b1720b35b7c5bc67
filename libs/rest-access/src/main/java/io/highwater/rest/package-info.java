/// Makes a service a resource server for JWTs if an issuer or a key is configured.
@NullMarked
package io.highwater.rest;

import org.jspecify.annotations.NullMarked;
