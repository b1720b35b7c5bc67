/// Which APIs tenants may call, and the names in them that the generated codecs cannot translate.
@NullMarked
package io.highwater.broker.server.api.tenant;

import org.jspecify.annotations.NullMarked;
