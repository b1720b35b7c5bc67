/// The shop's pages and clients. No package outside this one depends on it.
@NullMarked
package io.highwater.console.shop;

import org.jspecify.annotations.NullMarked;
