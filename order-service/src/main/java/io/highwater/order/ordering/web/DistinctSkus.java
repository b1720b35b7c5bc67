package io.highwater.order.ordering.web;

import io.highwater.order.ordering.web.PlaceOrderRequest.LineRequest;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;

/// Constraint that no two lines of an order have the same SKU. Each duplicate is a separate violation.
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Constraint(validatedBy = DistinctSkus.Validator.class)
@interface DistinctSkus {
    String message() default "is named by an earlier line";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};

    final class Validator implements ConstraintValidator<DistinctSkus, List<LineRequest>> {
        @Override
        public boolean isValid(List<LineRequest> lines, ConstraintValidatorContext context) {
            context.disableDefaultConstraintViolation();
            var seen = new HashSet<String>();
            var isValid = true;
            for (var index = 0; index < lines.size(); index++) {
                var sku = Objects.requireNonNullElse(lines.get(index).sku(), "");
                if (!sku.isEmpty() && !seen.add(sku)) {
                    context.buildConstraintViolationWithTemplate(context.getDefaultConstraintMessageTemplate())
                            .addPropertyNode("sku")
                            .inIterable()
                            .atIndex(index)
                            .addConstraintViolation();
                    isValid = false;
                }
            }
            return isValid;
        }
    }
}
