package io.highwater.console.shop.insights;

import io.highwater.console.access.Operator;
import io.highwater.console.reading.Readings;
import io.highwater.console.shop.InsightsClient;
import io.highwater.console.shop.Shop;
import io.highwater.console.web.RequiresService;
import java.time.Instant;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.servlet.ModelAndView;

/// Serves the page with the charts of order-insights.
@Controller
@RequiresService(Shop.INSIGHTS)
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
                "shop/insights/charts",
                "charts",
                readings.start(() -> Charts.of(insights.overview(operator), Instant.now()), "insights"));
    }
}
