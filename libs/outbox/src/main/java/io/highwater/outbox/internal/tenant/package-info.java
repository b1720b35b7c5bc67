/// Runs the libraries' work as a tenant, and finds, sets up and watches the tenants' databases.
@NullMarked
package io.highwater.outbox.internal.tenant;

import org.jspecify.annotations.NullMarked;
