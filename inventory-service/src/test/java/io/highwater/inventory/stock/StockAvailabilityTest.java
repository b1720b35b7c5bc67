package io.highwater.inventory.stock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StockAvailabilityTest {
    private final StockAvailability availability =
            new StockAvailability(List.of(stock("book", 10, 4), stock("lamp", 1, 1)));

    @Test
    void whatIsNotReservedIsAvailable() {
        assertThat(availability.shortageFor(new ReservationRequest(Map.of("book", 6))))
                .isEmpty();
    }

    @Test
    void onePieceTooManyIsAShortage() {
        assertThat(availability.shortageFor(new ReservationRequest(Map.of("book", 7))))
                .contains(new StockAvailability.Shortage("book", 7, 6));
    }

    @Test
    void oneItemRunningShortFailsTheWholeDemand() {
        assertThat(availability.shortageFor(new ReservationRequest(Map.of("book", 1, "lamp", 1))))
                .contains(new StockAvailability.Shortage("lamp", 1, 0));
    }

    @Test
    void nobodyHasAnUnknownItem() {
        assertThat(availability.shortageFor(new ReservationRequest(Map.of("nothing", 1))))
                .contains(new StockAvailability.Shortage("nothing", 1, 0));
    }

    @Test
    void aDemandIsForSomething() {
        assertThatIllegalArgumentException().isThrownBy(() -> new ReservationRequest(Map.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> new ReservationRequest(Map.of("book", 0)));
    }

    private static Stock stock(String sku, int onHand, int reserved) {
        var stock = new Stock(sku, onHand);
        stock.reserve(reserved);
        return stock;
    }
}
