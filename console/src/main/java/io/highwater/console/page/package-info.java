/// One package per navigation entry. These packages do not depend on each other.
@NullMarked
package io.highwater.console.page;

import org.jspecify.annotations.NullMarked;
