/// Writes sagas and their parked inputs.
@NullMarked
package io.highwater.saga.internal.store;

import org.jspecify.annotations.NullMarked;
