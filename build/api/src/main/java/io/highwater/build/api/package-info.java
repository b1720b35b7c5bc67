/// Extracts the public Java API, for compatibility checks against releases.
@NullMarked
package io.highwater.build.api;

import org.jspecify.annotations.NullMarked;
