/// Measures client rates and computes throttle times, with sliding windows and token buckets. This package is
/// independent of clients and requests, and the caller passes in the time.
@NullMarked
package io.highwater.broker.core.quota;

import org.jspecify.annotations.NullMarked;
