package io.highwater.console.web;

import io.highwater.console.reading.ProblemException;
import jakarta.servlet.RequestDispatcher;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.springframework.boot.webmvc.error.ErrorController;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.MissingServletRequestParameterException;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.servlet.ModelAndView;

/// Renders every failure as a page that explains the error.
@Controller
@ControllerAdvice
final class ErrorPages implements ErrorController {
    @ExceptionHandler
    ModelAndView known(ProblemException e) {
        String problem = String.valueOf(e.getMessage());
        return e.isUnknownResult() ? page(e.status(), "Result unknown", problem) : page(e.status(), problem);
    }

    @ExceptionHandler
    ModelAndView malformed(MethodArgumentTypeMismatchException e) {
        return page(
                HttpStatus.BAD_REQUEST,
                e.getRequiredType() == UUID.class
                        ? "'%s' is not a valid id. Copy the whole id, or use the search.".formatted(e.getValue())
                        : "The value of '%s' is not valid.".formatted(e.getName()));
    }

    @ExceptionHandler
    ModelAndView incomplete(MissingServletRequestParameterException e) {
        return page(HttpStatus.BAD_REQUEST, "'%s' must be given.".formatted(e.getParameterName()));
    }

    @ExceptionHandler(InvalidParameterException.class)
    ModelAndView unreadable() {
        return page(HttpStatus.BAD_REQUEST, "The parameters are too long, or not UTF-8.");
    }

    @RequestMapping("/error")
    ModelAndView other(@RequestAttribute(RequestDispatcher.ERROR_STATUS_CODE) Optional<Integer> status) {
        return pageOf(status.map(HttpStatusCode::valueOf).orElse(HttpStatus.NOT_FOUND));
    }

    static ModelAndView pageOf(HttpStatusCode status) {
        return page(
                status,
                status.is5xxServerError()
                        ? "The console failed. Its log has the cause."
                        : "The console has no page for this request. Check the address, or use the search.");
    }

    private static ModelAndView page(HttpStatusCode status, String problem) {
        String heading = status instanceof HttpStatus known ? known.getReasonPhrase() : "Error";
        return page(status, heading, problem);
    }

    private static ModelAndView page(HttpStatusCode status, String heading, String problem) {
        return new ModelAndView("failure", Map.of("heading", heading, "problem", problem), status);
    }
}
