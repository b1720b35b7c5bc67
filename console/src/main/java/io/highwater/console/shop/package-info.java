/// The REST APIs of the services, with the fields that the pages show.
@NullMarked
package io.highwater.console.shop;

import org.jspecify.annotations.NullMarked;
