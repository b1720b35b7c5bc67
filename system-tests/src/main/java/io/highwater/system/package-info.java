/// End-to-end tests of the platform: real processes that the runner starts, used over REST and killed with kill -9.
@NullMarked
package io.highwater.system;

import org.jspecify.annotations.NullMarked;
