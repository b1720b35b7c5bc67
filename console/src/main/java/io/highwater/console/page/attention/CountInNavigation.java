package io.highwater.console.page.attention;

import java.time.Duration;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;

/// Gives every page the count that is known already, so that it does not flicker from page to page.
@ControllerAdvice
final class CountInNavigation {
    private static final Duration STILL_TRUE = Duration.ofSeconds(30);

    private final FindingsCollector collector;

    CountInNavigation(FindingsCollector collector) {
        this.collector = collector;
    }

    @ModelAttribute("attention")
    long count() {
        return collector.countWithin(STILL_TRUE).orElse(0L);
    }
}
