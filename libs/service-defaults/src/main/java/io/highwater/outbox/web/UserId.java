package io.highwater.outbox.web;

import jakarta.validation.Constraint;
import jakarta.validation.Payload;
import jakarta.validation.ReportAsSingleViolation;
import jakarta.validation.constraints.Pattern;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Requires a user id in the format of [UserIds]. Null is valid.
@Documented
@Target({ElementType.FIELD, ElementType.PARAMETER})
@Retention(RetentionPolicy.RUNTIME)
@Constraint(validatedBy = {})
@ReportAsSingleViolation
@Pattern(regexp = UserIds.REGEX)
public @interface UserId {
    String message() default
            "must be 1 to 128 letters, digits or . _ @ - + | : ~ ! # \\$ % & ' * / = ? ^ \\{ \\}, as in auth0|5f7c8e";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};
}
