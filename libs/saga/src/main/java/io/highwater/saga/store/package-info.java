/// Reads stored sagas.
@NullMarked
package io.highwater.saga.store;

import org.jspecify.annotations.NullMarked;
