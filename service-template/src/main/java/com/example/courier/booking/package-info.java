/// The business rules of a booking. The REST and messaging adapters are in the subpackages.
@NullMarked
package com.example.courier.booking;

import org.jspecify.annotations.NullMarked;
