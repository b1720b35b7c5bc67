@NullMarked
package io.highwater.runner.program;

import org.jspecify.annotations.NullMarked;
