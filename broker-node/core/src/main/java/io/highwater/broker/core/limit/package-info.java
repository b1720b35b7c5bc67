/// Shares the memory of a table fairly among users. Every table that clients can fill has a [Budget].
@NullMarked
package io.highwater.broker.core.limit;

import org.jspecify.annotations.NullMarked;
