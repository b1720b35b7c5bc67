/// From a change event to a row, and from a row to a record. It trusts nothing that stands in a row.
@NullMarked
package io.highwater.router.internal;

import org.jspecify.annotations.NullMarked;
