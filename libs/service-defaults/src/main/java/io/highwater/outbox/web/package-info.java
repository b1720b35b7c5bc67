/// Request validation and error responses shared by the services' REST APIs. Requires Spring MVC, which the starter
/// does not include.
@NullMarked
package io.highwater.outbox.web;

import org.jspecify.annotations.NullMarked;
