/// Operations on a whole platform: start, scale and stop.
@NullMarked
package io.highwater.runner.platform;

import org.jspecify.annotations.NullMarked;
