/// The tiered storage runtime: executes the steps of `core.tier` on an object store, and serves reads from it.
@NullMarked
package io.highwater.broker.server.runtime.tier;

import org.jspecify.annotations.NullMarked;
