/// The page that erases personal data.
@NullMarked
package io.highwater.console.page.erasure;

import org.jspecify.annotations.NullMarked;
