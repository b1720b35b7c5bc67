/// What operators see and do over HTTP. Off unless `highwater.saga.endpoints.enabled` is set.
@NullMarked
package io.highwater.saga.web;

import org.jspecify.annotations.NullMarked;
