/// The rules of a booking. REST and messaging are in the packages below.
@NullMarked
package com.example.courier.booking;

import org.jspecify.annotations.NullMarked;
