/// The first page: the platform as a map, with what flows and what stops.
@NullMarked
package io.highwater.console.page.map;

import org.jspecify.annotations.NullMarked;
