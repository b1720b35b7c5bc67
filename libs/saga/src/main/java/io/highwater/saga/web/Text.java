package io.highwater.saga.web;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.Nullable;

/// Constrains a string to characters that PostgreSQL can store. Null is valid.
@Constraint(validatedBy = Text.Check.class)
@Target({ElementType.FIELD, ElementType.PARAMETER})
@Retention(RetentionPolicy.RUNTIME)
@interface Text {
    int SHORT = 128;
    String MISSING = "must be given";
    String TOO_LONG = "must have at most {max} characters";

    /// Whether the string may be blank. Unlike with `@NotBlank`, null stays valid if this is false.
    boolean blank() default true;

    String message() default "must not hold a NUL character";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};

    final class Check implements ConstraintValidator<Text, String> {
        private boolean mayBeBlank;

        @Override
        public void initialize(Text text) {
            mayBeBlank = text.blank();
        }

        @Override
        public boolean isValid(@Nullable String text, ConstraintValidatorContext context) {
            if (text != null && text.isBlank() && !mayBeBlank) {
                context.disableDefaultConstraintViolation();
                context.buildConstraintViolationWithTemplate(MISSING).addConstraintViolation();
                return false;
            }
            return text == null || text.indexOf('\0') < 0;
        }
    }
}
