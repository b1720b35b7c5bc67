/// The Java types that other programs may use.
@NullMarked
package io.highwater.build.api;

import org.jspecify.annotations.NullMarked;
