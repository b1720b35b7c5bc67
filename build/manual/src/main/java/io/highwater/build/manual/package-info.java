/// Tests of the Markdown files of the repository.
@NullMarked
package io.highwater.build.manual;

import org.jspecify.annotations.NullMarked;
