/// Certificates and TLS contexts, and their reloading at runtime.
@NullMarked
package io.highwater.broker.server.security.tls;

import org.jspecify.annotations.NullMarked;
