/** The sources of the classes that the listing's lines use, apart from the database. They match `engine/client/application/`. */
export const HELPER_CLASSES = {
  Helpers: `import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Provides the objects and methods that the application uses besides Kafka's clients. */
final class Helpers {
    static final Database db = new Database(Database.FILE);
    static final Shop shop = new Shop(new Database(Database.FILE));
    static final Fraud fraud = new Fraud();

    static void checkAndBill(Order order) {
        fraud.check(order);
        db.insertBillIfAbsent(order);
    }

    /** Prints an exception. The callback of a successful send passes null. */
    static void log(Exception error) {
        if (error != null) System.err.println(error);
    }

    /** Returns the offset to commit once a record is processed, which is that of the next record. */
    static Map<TopicPartition, OffsetAndMetadata> offsetAfter(ConsumerRecord<?, ?> record) {
        return Map.of(partitionOf(record), new OffsetAndMetadata(record.offset() + 1));
    }

    static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }
}
`,

  Order: String.raw`import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;

/** An order is a text such as "order #1042". */
public record Order(String text) {
    private static final Pattern NUMBER = Pattern.compile("#(\\d+)");
    private static final Pattern NUMBER_AT_END = Pattern.compile("#\\d+ *\\z");
    private static final Pattern OUTER_SPACE = Pattern.compile("^[\\s\\p{Z}\\x{FEFF}]+|[\\s\\p{Z}\\x{FEFF}]+\\z");

    /** Returns the order's number. A text without a number is its own id. */
    String id() {
        var number = NUMBER.matcher(text);
        return number.find() ? number.group(1) : OUTER_SPACE.matcher(text).replaceAll("");
    }

    /** Throws unless the text ends with the order's number. */
    void validate() {
        if (!NUMBER_AT_END.matcher(text).find()) throw new InvalidOrderException("Invalid order: " + text);
    }

    ProducerRecord<String, Order> toRecord(String topic) {
        return new ProducerRecord<>(topic, id(), this);
    }

    public static class Serializer implements org.apache.kafka.common.serialization.Serializer<Order> {
        @Override
        public byte[] serialize(String topic, Order order) {
            return order.text().getBytes(UTF_8);
        }
    }

    public static class Deserializer implements org.apache.kafka.common.serialization.Deserializer<Order> {
        @Override
        public Order deserialize(String topic, byte[] bytes) {
            return new Order(new String(bytes, UTF_8));
        }
    }
}
`,

  InvalidOrderException: `class InvalidOrderException extends RuntimeException {
    InvalidOrderException(String message) {
        super(message);
    }
}
`,

  Fraud: `/** Stands for a slow call to another service. */
final class Fraud {
    void check(Order order) {
        try {
            Thread.sleep(Settings.FRAUD_CHECK_MS);
        } catch (InterruptedException error) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The fraud check of " + order.text() + " was interrupted", error);
        }
    }
}
`,
} as const;
