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

/// Requires free text that the database can store, as checked by [Texts]. Null is valid.
@Documented
@Target({ElementType.FIELD, ElementType.PARAMETER})
@Retention(RetentionPolicy.RUNTIME)
@Constraint(validatedBy = Text.Validator.class)
public @interface Text {
    /// The maximum length, in UTF-16 code units.
    int max();

    /// Unused: excessive length and a NUL character each have a fixed message.
    String message() default "";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};

    /// The Jakarta Validation validator of [Text].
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
                // Templates are interpolated, which is safe because the reason contains none of the input.
                context.buildConstraintViolationWithTemplate(found.reason()).addConstraintViolation();
            });
            return violation.isEmpty();
        }
    }
}
