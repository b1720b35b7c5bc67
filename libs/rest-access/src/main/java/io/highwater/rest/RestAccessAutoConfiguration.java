package io.highwater.rest;

import jakarta.servlet.DispatcherType;
import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.firewall.StrictHttpFirewall;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

/// Restricts every route to operators, unless it is listed in `highwater.rest.public-routes` or
/// `highwater.rest.customer-routes`. A customer route's controller uses [Caller] to decide whose data to return.
@AutoConfiguration(
        beforeName = {
            "org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration",
            "org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration"
        })
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@EnableConfigurationProperties(RestSettings.class)
public class RestAccessAutoConfiguration {
    private static final List<String> ALWAYS_PUBLIC = List.of(
            "/actuator/health/**", "/actuator/prometheus", "/v3/api-docs/**", "/swagger-ui.html", "/swagger-ui/**");

    @Bean
    SecurityFilterChain routes(HttpSecurity http, RestSettings settings) {
        var refusals = new AccessProblemHandler();
        return http.authorizeHttpRequests(routes -> {
                    // The original request of an error or async dispatch was already authorized.
                    routes.dispatcherTypeMatchers(DispatcherType.ERROR, DispatcherType.ASYNC)
                            .permitAll();
                    routes.requestMatchers(any(ALWAYS_PUBLIC), any(settings.publicRoutes()))
                            .permitAll();
                    routes.requestMatchers(any(settings.customerRoutes())).authenticated();
                    routes.anyRequest().hasAuthority(Caller.OPERATOR);
                })
                .oauth2ResourceServer(
                        server -> server.jwt(Customizer.withDefaults()).withObjectPostProcessor(refusals))
                .exceptionHandling(
                        errors -> errors.authenticationEntryPoint(refusals).accessDeniedHandler(refusals))
                // CSRF protection is unnecessary, because there are no cookies for a browser to send.
                .sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .csrf(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable)
                .build();
    }

    /// @param routes patterns of the form `/path/**` or `METHOD /path/**`
    private static RequestMatcher any(List<String> routes) {
        var matchers = routes.stream()
                .map(route -> route.strip().split(" +"))
                .map(words -> PathPatternRequestMatcher.pathPattern(
                        words.length == 1 ? null : HttpMethod.valueOf(words[0]), words[words.length - 1]))
                .toList();
        return request -> matchers.stream().anyMatch(matcher -> matcher.matches(request));
    }

    /// Allows `/`, `%` and `.` in user ids. Rules and controllers split a path alike, before decoding it.
    @Bean
    StrictHttpFirewall firewall() {
        var firewall = new StrictHttpFirewall();
        firewall.setAllowUrlEncodedSlash(true);
        firewall.setAllowUrlEncodedDoubleSlash(true);
        firewall.setAllowUrlEncodedPercent(true);
        firewall.setAllowUrlEncodedPeriod(true);
        return firewall;
    }
}
