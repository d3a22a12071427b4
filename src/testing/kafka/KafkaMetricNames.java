import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs a server, a producer and a consumer in one process, then prints every attribute of their MBeans, one per line.
 * The arguments are the server's properties file and its address.
 */
public class KafkaMetricNames {
    public static void main(String[] args) throws Exception {
        String bootstrap = args[1];
        Thread server = new Thread(() -> kafka.Kafka.main(new String[] {args[0]}));
        server.setDaemon(true);
        server.start();
        setQuotas(bootstrap);
        Properties producing = new Properties();
        producing.putAll(Map.of("bootstrap.servers", bootstrap, "client.id", "producer-1"));
        Properties consuming = new Properties();
        consuming.putAll(Map.of("bootstrap.servers", bootstrap, "client.id", "consumer-1", "group.id", "readers", "auto.offset.reset", "earliest"));
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(producing, new StringSerializer(), new StringSerializer());
             KafkaConsumer<String, String> consumer = new KafkaConsumer<>(consuming, new StringDeserializer(), new StringDeserializer())) {
            producer.send(new ProducerRecord<>("orders", "value")).get();
            consumer.subscribe(List.of("orders"));
            while (consumer.poll(Duration.ofMillis(500)).isEmpty()) Thread.sleep(10);
            consumer.commitSync();
            consumer.poll(Duration.ofMillis(1500));
            print();
        }
        System.out.flush();
        Runtime.getRuntime().halt(0);
    }

    /** A broker has metrics for each client id only while it has quotas. */
    private static void setQuotas(String bootstrap) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap, "default.api.timeout.ms", "300000"))) {
            admin.alterClientQuotas(List.of(quota("producer-1", "producer_byte_rate"), quota("consumer-1", "consumer_byte_rate"))).all().get();
        }
        // The broker applies the quotas shortly after it has stored them.
        Thread.sleep(2000);
    }

    private static ClientQuotaAlteration quota(String clientId, String name) {
        ClientQuotaEntity entity = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, clientId));
        return new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(name, 1e9)));
    }

    private static void print() throws Exception {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        TreeSet<String> names = new TreeSet<>();
        for (ObjectName name : server.queryNames(null, null)) {
            if (!name.getDomain().startsWith("kafka.")) continue;
            for (MBeanAttributeInfo attribute : server.getMBeanInfo(name).getAttributes()) names.add(name + " " + attribute.getName());
        }
        names.forEach(System.out::println);
    }
}
