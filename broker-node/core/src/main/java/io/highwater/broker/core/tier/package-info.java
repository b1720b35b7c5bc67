/// Pure state machines for a partition's tiered storage, which decide what to upload, publish, expire and delete.
@NullMarked
package io.highwater.broker.core.tier;

import org.jspecify.annotations.NullMarked;
