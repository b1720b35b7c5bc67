/// Implements `new service`, `new project` and `new deployment`, which copy and fill in their templates.
@NullMarked
package io.highwater.runner.generator;

import org.jspecify.annotations.NullMarked;
