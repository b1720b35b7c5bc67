/// The list of the platform's services, `services.yml`.
@NullMarked
package io.highwater.catalog;

import org.jspecify.annotations.NullMarked;
