package io.highwater.console.page.attention;

import java.time.Duration;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ModelAttribute;

/// Adds the cached attention count to every page, so that the navigation does not flicker between pages.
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
