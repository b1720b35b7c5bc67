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

/// Text that PostgreSQL can store, or none.
@Constraint(validatedBy = Text.Check.class)
@Target({ElementType.FIELD, ElementType.PARAMETER})
@Retention(RetentionPolicy.RUNTIME)
@interface Text {
    int SHORT = 128;
    String MISSING = "must be given";
    String TOO_LONG = "must have at most {max} characters";

    /// Whether it may be blank. Unlike `@NotBlank`, this leaves it optional.
    boolean blank() default true;

    String message() default "must not hold a NUL character";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};

    /// The validator.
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
