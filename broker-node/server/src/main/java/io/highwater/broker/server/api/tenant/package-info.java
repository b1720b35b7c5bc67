/// The APIs that tenants may call, and the translation of names that the generated codecs cannot handle.
@NullMarked
package io.highwater.broker.server.api.tenant;

import org.jspecify.annotations.NullMarked;
