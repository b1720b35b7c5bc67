/// Tests of TLS, SASL and ACLs with real clients, a real KDC and a local OAuth issuer.
@NullMarked
package io.highwater.broker.compatibility.security;

import org.jspecify.annotations.NullMarked;
