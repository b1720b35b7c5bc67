/// The messages between the order saga and the courier service.
@NullMarked
package io.highwater.contracts.courier;

import org.jspecify.annotations.NullMarked;
