/// Erases the data of business keys in all services.
@NullMarked
package io.highwater.runner.erase;

import org.jspecify.annotations.NullMarked;
