package io.highwater.console.access;

import io.highwater.rest.OnlyWithTokens;
import jakarta.servlet.DispatcherType;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderInitializationException;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.web.servlet.ViewResolver;

/// Requires a token with the scope `operator` for every page, on a platform with tokens. The console is an OAuth2
/// resource server with the same settings as the services, and validates the token on every request.
@Configuration(proxyBeanMethods = false)
@Conditional(OnlyWithTokens.class)
class SecurityConfiguration {
    /// Serves assets outside the [#pages] chain, so that an expired cookie does not block the sign-in form's CSS.
    @Bean
    @Order(1)
    SecurityFilterChain open(HttpSecurity http) {
        return http.securityMatcher("/assets/**", "/actuator/health/**")
                .csrf(AbstractHttpConfigurer::disable)
                .build();
    }

    @Bean
    @Order(2)
    SecurityFilterChain pages(
            HttpSecurity http, JwtDecoder tokens, SignIns signIns, @Qualifier("viewResolver") ViewResolver views) {
        var form = new SignInForm(views);
        return http.authorizeHttpRequests(routes -> routes.dispatcherTypeMatchers(DispatcherType.ERROR)
                        .permitAll()
                        .anyRequest()
                        .hasAuthority("SCOPE_operator"))
                .oauth2ResourceServer(server -> server.bearerTokenResolver(
                                request -> BrowserTokenResolver.of(request, signIns))
                        .jwt(jwt -> jwt.decoder(token -> decode(tokens, token)))
                        .withObjectPostProcessor(form))
                .exceptionHandling(
                        errors -> errors.authenticationEntryPoint(form).accessDeniedHandler(form))
                .logout(logout -> logout.logoutRequestMatcher(
                                PathPatternRequestMatcher.pathPattern(HttpMethod.POST, "/sign-out"))
                        .addLogoutHandler((request, _, _) -> signIns.end(BrowserTokenResolver.cookie(request)))
                        .deleteCookies(BrowserTokenResolver.COOKIE)
                        .logoutSuccessHandler(
                                (_, response, _) -> response.sendRedirect("/", HttpStatus.SEE_OTHER.value())))
                .sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                // CrossSiteRequestFilter rejects cross-site forms, also on a platform without tokens.
                .csrf(AbstractHttpConfigurer::disable)
                .build();
    }

    /// Decodes a token. Spring Security would treat an issuer that is down at first use as an internal error.
    private static Jwt decode(JwtDecoder tokens, String token) {
        try {
            return tokens.decode(token);
        } catch (JwtDecoderInitializationException e) {
            throw new JwtException("the issuer does not answer", e);
        }
    }
}
