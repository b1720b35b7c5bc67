package io.highwater.insights.web;

import io.highwater.insights.projection.ProjectionSnapshot;
import io.highwater.insights.projection.ProjectionSupervisor;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.tomcat.util.buf.EncodedSolidusHandling;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class WebConfiguration {
    /// Reports `UNKNOWN` but never `DOWN`, because a restart does not speed up a restoration, and the shop works
    /// without insights. Only the `readiness` group treats `UNKNOWN` as a failure.
    @Bean
    HealthIndicator insightsHealthIndicator(ProjectionSupervisor supervisor) {
        return () -> {
            ProjectionSnapshot view = supervisor.view();
            boolean answers = view.serving()
                    .filter(serving -> serving.streams().state() == KafkaStreams.State.RUNNING)
                    .isPresent();
            return (answers ? Health.up() : Health.unknown())
                    .withDetail("summary", view.summary())
                    .withDetail("trouble", view.trouble())
                    .build();
        };
    }

    @Bean
    MeterBinder offsetsBehind(ProjectionSupervisor supervisor) {
        return Gauge.builder(
                "insights.offsets.behind",
                () -> supervisor
                        .view()
                        .serving()
                        .map(serving -> (double) serving.progress().offsetsBehind())
                        .orElse(Double.NaN))::register;
    }

    /// Lets Tomcat accept `%2F` in paths, because a user id may contain a slash.
    @Bean
    WebServerFactoryCustomizer<TomcatServletWebServerFactory> slashesInIds() {
        return tomcat -> tomcat.addConnectorCustomizers(
                connector -> connector.setEncodedSolidusHandling(EncodedSolidusHandling.PASS_THROUGH.getValue()));
    }
}
