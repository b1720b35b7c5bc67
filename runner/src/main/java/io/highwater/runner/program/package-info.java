/// Speeds up service startup: `Programs` unpacks the jars, and `ClassArchive` stores their parsed library classes.
@NullMarked
package io.highwater.runner.program;

import org.jspecify.annotations.NullMarked;
