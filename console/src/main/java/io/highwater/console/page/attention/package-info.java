/// The attention page: problems that need an operator, and the actions that resolve them.
@NullMarked
package io.highwater.console.page.attention;

import org.jspecify.annotations.NullMarked;
