package io.highwater.console.page.insights;

import io.highwater.console.access.Operator;
import io.highwater.console.reading.Readings;
import io.highwater.console.shop.InsightsClient;
import java.time.Instant;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.servlet.ModelAndView;

/// The charts.
@Controller
final class InsightsController {
    private final InsightsClient insights;
    private final Readings readings;

    InsightsController(InsightsClient insights, Readings readings) {
        this.insights = insights;
        this.readings = readings;
    }

    @GetMapping("/insights")
    ModelAndView show(Operator operator) {
        return new ModelAndView(
                "insights/charts",
                "charts",
                readings.start(() -> Charts.of(insights.overview(operator), Instant.now()), "insights"));
    }
}
