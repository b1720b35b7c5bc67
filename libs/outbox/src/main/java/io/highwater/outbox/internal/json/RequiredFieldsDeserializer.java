package io.highwater.outbox.internal.json;

import java.util.List;
import java.util.function.Function;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.util.NameTransformer;

/// Checks each object after Jackson has made it, when its constructor and initializers have set their defaults.
final class RequiredFieldsDeserializer extends DelegatingDeserializer {
    private final Function<Class<?>, BeanClass> classes;
    private final NameTransformer unwrapping;

    /// @param unwrapping the prefix and suffix of an unwrapped object's names
    RequiredFieldsDeserializer(
            ValueDeserializer<?> delegate, Function<Class<?>, BeanClass> classes, NameTransformer unwrapping) {
        super(delegate);
        this.classes = classes;
        this.unwrapping = unwrapping;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> delegate) {
        return new RequiredFieldsDeserializer(delegate, classes, unwrapping);
    }

    @Override
    public ValueDeserializer<Object> unwrappingDeserializer(DeserializationContext context, NameTransformer names) {
        var unwrapped = getDelegatee().unwrappingDeserializer(context, names);
        return unwrapped.equals(getDelegatee())
                ? this
                : new RequiredFieldsDeserializer(
                        unwrapped, classes, NameTransformer.chainedTransformer(names, unwrapping));
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
        var isObject = parser.isExpectedStartObjectToken()
                || parser.hasToken(JsonToken.PROPERTY_NAME)
                || parser.hasToken(JsonToken.END_OBJECT); // A type id was the only member.
        var tracking = MemberTrackingParser.of(parser);
        if (!isObject) {
            return super.deserialize(tracking, context);
        }
        return tracking.read(members -> {
            var bean = super.deserialize(tracking, context);
            if (bean != null && context.getAttribute(FieldRules.class) instanceof FieldRules rules) {
                check(bean, members.names, rules, parser);
            }
            return bean;
        });
    }

    private void check(Object bean, List<String> present, FieldRules rules, JsonParser parser) {
        var type = classes.apply(bean.getClass());
        for (var property : type.properties()) {
            var name = unwrapping.transform(property.name());
            if (isAbsent(property, name, present)) {
                rules.onAbsent(bean, property, name, parser);
            }
        }
        rules.onCreated(bean, type, parser);
    }

    /// Only Jackson's deserializer knows which properties are ignored or unwrapped at this place.
    private boolean isAbsent(BeanProperty property, String name, List<String> present) {
        if (present.contains(name) || !(getDelegatee() instanceof BeanDeserializerBase bean)) {
            return false;
        }
        var creator = bean.getValueInstantiator();
        return (creator.canCreateUsingDefault() || creator.canCreateFromObjectWith()) // Otherwise it delegates.
                && bean.findProperty(PropertyName.construct(name)) != null
                && property.aliases().stream().noneMatch(present::contains)
                && !(bean.isCaseInsensitive() && present.stream().anyMatch(name::equalsIgnoreCase));
    }
}
