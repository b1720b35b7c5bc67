/// One compiler process for the whole build. [WarmCompiler] runs inside Maven, [Worker] in that process.
@NullMarked
package io.highwater.build.compiler;

import org.jspecify.annotations.NullMarked;
