/// The last lines of a build: which tests were skipped, and what they need.
@NullMarked
package io.highwater.build.summary;

import org.jspecify.annotations.NullMarked;
