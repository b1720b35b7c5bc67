/// Infrastructure for all pages: templates, formatting and error pages.
@NullMarked
package io.highwater.console.web;

import org.jspecify.annotations.NullMarked;
