/// A Maven plugin that fails a build with a misspelt test name.
@NullMarked
package io.highwater.build.testnames;

import org.jspecify.annotations.NullMarked;
