/// The HTTP endpoints for operators, which are disabled unless `highwater.saga.endpoints.enabled` is true.
@NullMarked
package io.highwater.saga.web;

import org.jspecify.annotations.NullMarked;
