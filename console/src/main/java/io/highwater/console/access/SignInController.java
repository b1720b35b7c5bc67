package io.highwater.console.access;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseCookie;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;

/// Stores an operator's token after Spring Security has accepted it, and sets its sign-in id as an `HttpOnly`,
/// `SameSite` cookie.
@Controller
final class SignInController {
    /// The token must fit into the headers of a request to a service.
    private static final int MAX_TOKEN_CHARS = 4_000;

    private static final Pattern OWN_PAGE = Pattern.compile("/\\w[\\w/?&=%.+*:-]*");

    private final SignIns signIns;

    SignInController(SignIns signIns) {
        this.signIns = signIns;
    }

    @GetMapping("/sign-in")
    String start() {
        return "redirect:/";
    }

    /// @param target the page to redirect to after sign-in
    @PostMapping("/sign-in")
    ModelAndView signIn(
            Operator operator,
            @RequestParam(defaultValue = "/") String target,
            HttpServletRequest request,
            HttpServletResponse response) {
        if (operator.token().length() > MAX_TOKEN_CHARS) {
            String problem = "A token may have %s characters.".formatted(MAX_TOKEN_CHARS);
            return new ModelAndView(
                    "sign-in", Map.of("problem", problem, "target", target, "operator", false), HttpStatus.BAD_REQUEST);
        }
        var cookie = ResponseCookie.from(BrowserTokenResolver.COOKIE, signIns.begin(operator.token()))
                .path("/")
                .httpOnly(true)
                .sameSite("Lax")
                .secure(request.isSecure());
        response.addHeader(HttpHeaders.SET_COOKIE, cookie.build().toString());
        return new ModelAndView("redirect:" + (OWN_PAGE.matcher(target).matches() ? target : "/"));
    }
}
