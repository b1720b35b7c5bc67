package com.example.courier.booking;

import java.util.List;
import java.util.UUID;
import org.springframework.data.repository.CrudRepository;

/// The stored bookings, by the id of their order.
public interface BookingRepository extends CrudRepository<Booking, UUID> {
    /// The id of an order begins with its time.
    List<Booking> findTop20ByOrderByOrderIdDesc();
}
