import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeSet;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Runs a server, a producer and a consumer in one process, then prints every attribute of their MBeans, one per line.
 * The arguments are the server's properties file and its address, followed by a port and a folder if it needs ZooKeeper.
 */
public class KafkaMetricNames {
    public static void main(String[] args) throws Exception {
        String bootstrap = args[1];
        // Kafka 4 has no ZooKeeper on its class path, so the class is loaded by name.
        if (args.length > 2)
            background(() -> Class.forName("org.apache.zookeeper.server.ZooKeeperServerMain")
                .getMethod("main", String[].class).invoke(null, (Object) new String[] {args[2], args[3]}));
        background(() -> kafka.Kafka.main(new String[] {args[0]}));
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

    private static void print() throws Exception {
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        TreeSet<String> names = new TreeSet<>();
        for (ObjectName name : server.queryNames(null, null)) {
            if (!name.getDomain().startsWith("kafka.")) continue;
            for (MBeanAttributeInfo attribute : server.getMBeanInfo(name).getAttributes()) names.add(name + " " + attribute.getName());
        }
        names.forEach(System.out::println);
    }

    private interface Work {
        void run() throws Exception;
    }

    private static void background(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (Exception error) {
                error.printStackTrace();
            }
        });
        thread.setDaemon(true);
        thread.start();
    }
}
