/// The summary at the end of a build: which tests did not run, and why.
@NullMarked
package io.highwater.build.summary;

import org.jspecify.annotations.NullMarked;
