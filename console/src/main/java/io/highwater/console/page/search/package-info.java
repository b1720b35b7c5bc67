/// The page that finds things by any id.
@NullMarked
package io.highwater.console.page.search;

import org.jspecify.annotations.NullMarked;
