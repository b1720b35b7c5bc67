/// The command line that starts, supervises and stops the whole platform on one machine, without Docker.
@NullMarked
package io.highwater.runner;

import org.jspecify.annotations.NullMarked;
