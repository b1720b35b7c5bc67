/// Tiered storage of one partition as pure machines: what to upload, publish, expire and drop from the disk.
@NullMarked
package io.highwater.broker.core.tier;

import org.jspecify.annotations.NullMarked;
