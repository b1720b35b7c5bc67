/// One package for each entry of the navigation. They do not know each other.
@NullMarked
package io.highwater.console.page;

import org.jspecify.annotations.NullMarked;
