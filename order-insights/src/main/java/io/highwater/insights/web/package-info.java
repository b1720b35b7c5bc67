/// The REST endpoints and the health of the service.
@NullMarked
package io.highwater.insights.web;

import org.jspecify.annotations.NullMarked;
