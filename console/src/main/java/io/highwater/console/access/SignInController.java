package io.highwater.console.access;

import io.highwater.console.reading.ProblemException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Keeps an operator's token in a cookie that scripts and other sites cannot use. The console has no sessions.
@Controller
final class SignInController {
    static final String COOKIE = "highwater_token";

    /// Browsers drop a larger cookie without a word.
    private static final int MAX_TOKEN_CHARS = 4_000;
    private static final Pattern OWN_PAGE = Pattern.compile("/\\w[\\w/?&=%.+*:-]*");

    private final Tokens tokens;

    SignInController(Tokens tokens) {
        this.tokens = tokens;
    }

    /// @param target the page that follows
    static ModelAndView form(String token, ProblemException refusal, String target) {
        String problem = token.isEmpty() ? "" : String.valueOf(refusal.getMessage());
        return new ModelAndView("sign-in", Map.of("problem", problem, "target", target), refusal.status());
    }

    @GetMapping("/sign-in")
    String start() {
        return "redirect:/";
    }

    @PostMapping("/sign-in")
    ModelAndView signIn(
            @RequestParam String token,
            @RequestParam(defaultValue = "/") String target,
            HttpServletRequest request,
            HttpServletResponse response) {
        if (token.length() > MAX_TOKEN_CHARS) {
            return form(
                    token,
                    ProblemException.invalid("A token may have %s characters.".formatted(MAX_TOKEN_CHARS)),
                    target);
        }
        try {
            keep(tokens.operator(token.replaceAll("\\s", "")).token(), request, response);
            return new ModelAndView("redirect:" + (OWN_PAGE.matcher(target).matches() ? target : "/"));
        } catch (ProblemException e) {
            return form(token, e, target);
        }
    }

    @PostMapping("/sign-out")
    String signOut(HttpServletRequest request, HttpServletResponse response) {
        keep("", request, response);
        return "redirect:/";
    }

    private static void keep(String token, HttpServletRequest request, HttpServletResponse response) {
        var cookie = ResponseCookie.from(COOKIE, token)
                .path("/")
                .httpOnly(true)
                .sameSite("Lax")
                .secure(request.isSecure())
                .maxAge(token.isEmpty() ? 0 : -1);
        response.addHeader(HttpHeaders.SET_COOKIE, cookie.build().toString());
    }
}
