/// Turns the errors of Spring MVC, Jackson and Tomcat into problem details.
@NullMarked
package io.highwater.outbox.web.internal;

import org.jspecify.annotations.NullMarked;
