package com.example.courier.booking;

import java.util.List;
import java.util.UUID;
import org.springframework.data.repository.CrudRepository;

/// Stores and finds bookings by order id.
public interface BookingRepository extends CrudRepository<Booking, UUID> {
    /// Returns the bookings of the 20 newest orders. Order ids begin with a timestamp.
    List<Booking> findTop20ByOrderByOrderIdDesc();
}
