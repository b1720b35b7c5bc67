/// Kills and starts processes, and shows what follows.
@NullMarked
package io.highwater.console.page.breakit;

import org.jspecify.annotations.NullMarked;
