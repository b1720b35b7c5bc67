/// What the starter adds to the libraries that it bundles.
@NullMarked
package io.highwater.starter;

import org.jspecify.annotations.NullMarked;
