/// A sink connector. It depends only on Connect's API and Jackson, so it runs in any worker.
@NullMarked
package io.highwater.connect.sink;

import org.jspecify.annotations.NullMarked;
