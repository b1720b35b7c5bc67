/// A service of the Highwater platform.
@NullMarked
package com.example.courier;

import org.jspecify.annotations.NullMarked;
