/// The bean through which an application with tenants tells the libraries about them.
@NullMarked
package io.highwater.outbox.tenant;

import org.jspecify.annotations.NullMarked;
