import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Releases each record, renews it in its second delivery, and then accepts it. It prints the distinct values that it has
 * accepted. The arguments are the bootstrap servers, the topic, the group and the number of values.
 */
public class ShareWorker {
    public static void main(String[] args) {
        Map<String, Object> configs =
            Map.of("bootstrap.servers", args[0], "group.id", args[2], "share.acknowledgement.mode", "explicit");
        Set<String> renewed = new HashSet<>();
        Set<String> accepted = new HashSet<>();
        try (var consumer = new KafkaShareConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(args[1]));
            while (accepted.size() < Integer.parseInt(args[3])) {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    AcknowledgeType type = record.deliveryCount().orElseThrow() == 1
                        ? AcknowledgeType.RELEASE
                        : renewed.add(record.value()) ? AcknowledgeType.RENEW : AcknowledgeType.ACCEPT;
                    consumer.acknowledge(record, type);
                    if (type == AcknowledgeType.ACCEPT && accepted.add(record.value())) System.out.println(record.value());
                }
                consumer.commitSync();
            }
        }
    }
}
