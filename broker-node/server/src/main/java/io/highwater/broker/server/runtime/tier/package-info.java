/// Tiered storage at work: carries out the steps of `core.tier` on an object store, and reads history from there.
@NullMarked
package io.highwater.broker.server.runtime.tier;

import org.jspecify.annotations.NullMarked;
