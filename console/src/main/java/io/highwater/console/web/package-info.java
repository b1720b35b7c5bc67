/// What all pages share: templates, formats and the page for errors.
@NullMarked
package io.highwater.console.web;

import org.jspecify.annotations.NullMarked;
