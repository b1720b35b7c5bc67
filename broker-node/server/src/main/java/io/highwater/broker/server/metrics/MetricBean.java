package io.highwater.broker.server.metrics;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.ReflectionException;

/// A read-only MBean for one metric, with the same attributes as Kafka's MBean of that kind.
final class MetricBean implements DynamicMBean {
    private final Runnable refresh;
    private Rates rates = Rates.NONE;
    private volatile Map<String, Object> attributes = Map.of();

    /// @param refresh calls [#update] unless the values are fresh
    MetricBean(Runnable refresh) {
        this.refresh = refresh;
    }

    /// @param nowSeconds the time since the node started
    void update(KafkaMetric metric, double nowSeconds) {
        attributes = switch (metric) {
            case KafkaMetric.Gauge gauge -> Map.of("Value", gauge.value());
            case KafkaMetric.Meter meter -> meter(meter.count(), TimeUnit.SECONDS, nowSeconds);
            case KafkaMetric.TimeShare share -> meter(share.nanos(), TimeUnit.NANOSECONDS, nowSeconds);
            case KafkaMetric.Times times -> histogram(times);
        };
    }

    private Map<String, Object> meter(long count, TimeUnit unit, double nowSeconds) {
        rates = rates.next((double) count / unit.convert(Duration.ofSeconds(1)), nowSeconds);
        return Map.of(
                "Count", count,
                "RateUnit", unit,
                "MeanRate", rates.mean(),
                "OneMinuteRate", rates.oneMinute(),
                "FiveMinuteRate", rates.fiveMinutes(),
                "FifteenMinuteRate", rates.fifteenMinutes());
    }

    private static Map<String, Object> histogram(KafkaMetric.Times times) {
        var values = new TreeMap<String, Object>(
                Map.of("Count", times.count(), "Mean", times.meanMs(), "Max", times.maxMs()));
        times.percentilesMs().forEach((digits, ms) -> values.put(digits + "thPercentile", ms));
        return values;
    }

    @Override
    public Object getAttribute(String name) throws AttributeNotFoundException {
        refresh.run();
        return Optional.ofNullable(attributes.get(name)).orElseThrow(() -> new AttributeNotFoundException(name));
    }

    @Override
    public AttributeList getAttributes(String[] names) {
        refresh.run();
        var values = attributes;
        return new AttributeList(Stream.of(names)
                .filter(values::containsKey)
                .map(name -> new Attribute(name, values.get(name)))
                .toList());
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        var described = attributes.entrySet().stream()
                .map(each -> new MBeanAttributeInfo(
                        each.getKey(), each.getValue().getClass().getName(), each.getKey(), true, false, false))
                .toArray(MBeanAttributeInfo[]::new);
        return new MBeanInfo(MetricBean.class.getName(), "A metric of the broker", described, null, null, null);
    }

    @Override
    public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
        throw new AttributeNotFoundException(attribute.getName() + " cannot be set");
    }

    @Override
    public AttributeList setAttributes(AttributeList wanted) {
        return new AttributeList();
    }

    @Override
    public Object invoke(String operation, Object[] arguments, String[] signature) throws ReflectionException {
        throw new ReflectionException(new NoSuchMethodException(operation));
    }
}
