package io.highwater.console.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.highwater.console.settings.ConsoleSettings;
import io.highwater.rest.BrowserGuardAutoConfiguration;
import jakarta.servlet.Filter;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.AnnotatedBeanDefinitionReader;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockServletContext;
import org.springframework.web.context.support.GenericWebApplicationContext;

class CrossSiteRequestFilterTest {
    private final CrossSiteRequestFilter guard = new CrossSiteRequestFilter(
            Optional.empty(), new ConsoleSettings(Duration.ZERO, "", Set.of("shop.test"), ""));

    @ParameterizedTest
    @CsvSource(textBlock = """
        GET,  localhost:8080,       Sec-Fetch-Site, cross-site,            204
        GET,  shop.test,            Sec-Fetch-Site, none,                  204
        GET,  localhost.other.test, Sec-Fetch-Site, same-origin,           403
        POST, [::1]:8080,           Sec-Fetch-Site, same-origin,           204
        POST, localhost:8080,       Sec-Fetch-Site, same-site,             403
        POST, localhost:8080,       Origin,         http://localhost:8080, 204
        POST, localhost:8080,       Origin,         http://localhost:3000, 403
        POST, localhost:8080,       Origin,         null,                  403
        """)
    void foreignNamesAndFormsOfOtherSitesAreRefused(String method, String host, String header, String value, int status)
            throws Exception {
        var request = new MockHttpServletRequest(method, "/break");
        request.addHeader("Host", host);
        request.addHeader(header, value);
        var response = new MockHttpServletResponse();

        guard.doFilter(request, response, (_, _) -> response.setStatus(204));

        assertThat(response.getStatus()).isEqualTo(status);
    }

    @Test
    void itReplacesTheFilterOfTheServices() {
        try (var context = new GenericWebApplicationContext(new MockServletContext())) {
            context.registerBean(ConsoleSettings.class, () -> new ConsoleSettings(Duration.ZERO, "", Set.of(), ""));
            new AnnotatedBeanDefinitionReader(context)
                    .register(CrossSiteRequestFilter.class, BrowserGuardAutoConfiguration.class);
            context.refresh();

            assertThat(context.getBeansOfType(BrowserGuardAutoConfiguration.class))
                    .hasSize(1);
            assertThat(context.getBeansOfType(Filter.class).values())
                    .singleElement()
                    .isInstanceOf(CrossSiteRequestFilter.class);
        }
    }
}
