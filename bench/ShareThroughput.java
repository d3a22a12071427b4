import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Fills a topic, reads it with two share groups in turn, and prints the records per second of the second. */
public class ShareThroughput {
    private static final String TOPIC = "jobs";
    private static final int RECORDS = 1_000_000;
    private static final long MAX_READ_NANOS = 12_000_000_000L;

    public static void main(String[] args) throws Exception {
        Map<String, Object> configs = Map.of("bootstrap.servers", args[0]);
        try (var admin = Admin.create(configs)) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 3, (short) 3))).all().get();
            var earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            for (String group : List.of("warm-up", "measured")) {
                var resource = new ConfigResource(ConfigResource.Type.GROUP, group);
                admin.incrementalAlterConfigs(Map.of(resource, List.of(earliest))).all().get();
            }
        }
        try (var producer = new KafkaProducer<>(configs, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                var sent = producer.send(new ProducerRecord<>(TOPIC, i % 3, null, new byte[100]));
                // The first record of each partition waits until its leader is ready.
                if (i < 3) sent.get();
            }
        }
        read(args[0], "warm-up");
        System.out.println(read(args[0], "measured"));
    }

    /** The clock starts after the first records, because a new group waits some heartbeats for its partitions. */
    private static double read(String bootstrap, String group) {
        Map<String, Object> configs = Map.of("bootstrap.servers", bootstrap, "group.id", group);
        try (var consumer = new KafkaShareConsumer<>(configs, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            int first = 0;
            while (first == 0) first = consumer.poll(Duration.ofMillis(100)).count();
            long start = System.nanoTime();
            int count = 0;
            while (first + count < RECORDS && System.nanoTime() - start < MAX_READ_NANOS)
                count += consumer.poll(Duration.ofMillis(100)).count();
            return count * 1e9 / (System.nanoTime() - start);
        }
    }
}
