/// HTTP clients for the services in `services.yml`: instance discovery, health checks and the relay's API.
@NullMarked
package io.highwater.console.service;

import org.jspecify.annotations.NullMarked;
