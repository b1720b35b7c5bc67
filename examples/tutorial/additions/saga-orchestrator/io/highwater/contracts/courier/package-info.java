/// What the order saga and the courier service say to each other.
@NullMarked
package io.highwater.contracts.courier;

import org.jspecify.annotations.NullMarked;
