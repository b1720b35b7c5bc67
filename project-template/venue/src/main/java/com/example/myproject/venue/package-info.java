/// A service that participates in sagas.
@NullMarked
package com.example.myproject.venue;

import org.jspecify.annotations.NullMarked;
