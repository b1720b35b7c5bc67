/// `new service`: copies `service-template` under another name.
@NullMarked
package io.highwater.runner.generator;

import org.jspecify.annotations.NullMarked;
