/// Implements `new service` and `new project`, which copy and rename `service-template` and `project-template`.
@NullMarked
package io.highwater.runner.generator;

import org.jspecify.annotations.NullMarked;
