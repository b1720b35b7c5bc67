/// The leader epoch cache, which maps leader epochs to offset ranges, and its checkpoint file.
@NullMarked
package io.highwater.broker.log.epoch;

import org.jspecify.annotations.NullMarked;
