package io.highwater.outbox.web;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Free text that the database can hold, as [Texts] describes it. Null is valid.
@Documented
@Target({ElementType.FIELD, ElementType.PARAMETER})
@Retention(RetentionPolicy.RUNTIME)
@Constraint(validatedBy = Text.Validator.class)
public @interface Text {
    /// In UTF-16 units.
    int max();

    /// Not used: a text that is too long and one with a NUL each have their own.
    String message() default "";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};

    /// Called by Jakarta Validation.
    final class Validator implements ConstraintValidator<Text, String> {
        private int maxChars;

        @Override
        public void initialize(Text text) {
            maxChars = text.max();
        }

        @Override
        public boolean isValid(@Nullable String text, ConstraintValidatorContext context) {
            var violation = Optional.ofNullable(text).flatMap(given -> Texts.violationOf("", given, maxChars));
            violation.ifPresent(found -> {
                context.disableDefaultConstraintViolation();
                // A template is interpolated. The reason holds nothing of the text.
                context.buildConstraintViolationWithTemplate(found.reason()).addConstraintViolation();
            });
            return violation.isEmpty();
        }
    }
}
