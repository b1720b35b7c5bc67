/// Reads hand-edited files, and explains file system errors.
@NullMarked
package io.highwater.files;

import org.jspecify.annotations.NullMarked;
