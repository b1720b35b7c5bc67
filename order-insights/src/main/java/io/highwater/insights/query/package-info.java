/// Asks each partition, on whichever instance it is, and adds up the answers.
@NullMarked
package io.highwater.insights.query;

import org.jspecify.annotations.NullMarked;
