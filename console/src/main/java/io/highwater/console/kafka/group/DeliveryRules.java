package io.highwater.console.kafka.group;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/// A share group's delivery settings. A value that is unset or not reported is empty.
///
/// @param pauseMs the back-off before the first redelivery of a released record
public record DeliveryRules(String lockMs, String attempts, String pauseMs, String deadLetterTopic) {
    static DeliveryRules of(Admin admin, String group) throws InterruptedException, ExecutionException {
        var resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        Config config = admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .values()
                .iterator()
                .next();
        UnaryOperator<String> value = name -> Optional.ofNullable(config.get(name))
                .map(ConfigEntry::value)
                .filter(text -> !text.equals("0"))
                .orElse("");
        return new DeliveryRules(
                value.apply("share.record.lock.duration.ms"),
                value.apply("share.delivery.count.limit"),
                value.apply("highwater.share.release.backoff.ms"),
                value.apply("errors.deadletterqueue.topic.name"));
    }
}
