/// The REST routes.
@NullMarked
package com.example.courier.booking.web;

import org.jspecify.annotations.NullMarked;
