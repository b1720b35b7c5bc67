/// Lists, redrives and discards dead letters on the command line.
@NullMarked
package io.highwater.runner.redrive;

import org.jspecify.annotations.NullMarked;
