/// An application whose tenants are clinics.
@NullMarked
package io.highwater.examples.tenants;

import org.jspecify.annotations.NullMarked;
