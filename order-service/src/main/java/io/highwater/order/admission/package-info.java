/// Admission control, which refuses new orders while the platform is overloaded.
@NullMarked
package io.highwater.order.admission;

import org.jspecify.annotations.NullMarked;
