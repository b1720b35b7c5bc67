/// Connects the application of a Spring test to the embedded broker.
@NullMarked
package io.highwater.testkit.spring;

import org.jspecify.annotations.NullMarked;
