/// The home page: a map of the platform that shows where messages flow and where they stall.
@NullMarked
package io.highwater.console.page.map;

import org.jspecify.annotations.NullMarked;
