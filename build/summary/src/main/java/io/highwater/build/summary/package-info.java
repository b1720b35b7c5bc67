/// What a build with tests prints: a line for each module, and at its end what failed or did not run.
@NullMarked
package io.highwater.build.summary;

import org.jspecify.annotations.NullMarked;
