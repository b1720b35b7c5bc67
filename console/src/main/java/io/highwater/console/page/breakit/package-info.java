/// The "Break it" page, which kills and starts processes and shows the effects.
@NullMarked
package io.highwater.console.page.breakit;

import org.jspecify.annotations.NullMarked;
