package example;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.*;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Prepares and reads the topics and databases of all cases. A request is a line with an id, a command and its arguments,
 * separated by tabs. This process opens each database first, so it serves them while an application is down.
 */
public class Operator {
    private static final Map<String, Database> databases = new HashMap<>();
    private static Admin admin;
    private static KafkaProducer<String, Order> producer;
    private static final Properties configs = new Properties();

    public static void main(String[] args) throws Exception {
        configs.put("bootstrap.servers", args[0]);
        admin = Admin.create(configs);
        producer = new KafkaProducer<>(configs, new StringSerializer(), new Order.Serializer());
        var forKafka = Executors.newCachedThreadPool();
        var forDatabases = Executors.newSingleThreadExecutor();
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines().forEach(line -> {
            var words = List.of(line.split("\t"));
            (words.get(1).endsWith("Topic") ? forKafka : forDatabases).execute(() -> respond(words));
        });
        Runtime.getRuntime().halt(0);
    }

    private static void respond(List<String> words) {
        var response = new StringJoiner("\t").add(words.get(0));
        try {
            var orders = execute(words.get(1), words.get(2), words.subList(3, words.size()));
            response.add("ok");
            for (var order : orders) response.add(order.text());
        } catch (Exception error) {
            response.add("failed").add(error.toString().replace('\n', ' '));
        }
        System.out.println(response);
    }

    private static List<Order> execute(String command, String name, List<String> args) throws Exception {
        switch (command) {
            case "createTopic" -> {
                var topic = new NewTopic(name, Map.of(0, args.stream().map(Integer::valueOf).toList()));
                admin.createTopics(List.of(topic)).all().get();
            }
            case "writeTopic" -> {
                var sends = args.stream().map(text -> producer.send(new Order(text).toRecord(name))).toList();
                for (var send : sends) send.get();
            }
            case "readTopic" -> {
                awaitTransactions(new TopicPartition(name, 0));
                return Tools.read(configs, name);
            }
            case "createTables" -> database(name).createTables(Boolean.parseBoolean(args.get(0)));
            case "writeTable" -> args.stream().skip(1).forEach(text -> database(name).insert(args.get(0), new Order(text)));
            case "readTable" -> {
                return database(name).read(args.get(0));
            }
            default -> throw new IllegalArgumentException("Unknown command " + command);
        }
        return List.of();
    }

    private static Database database(String folder) {
        return databases.computeIfAbsent(folder, key -> new Database(Path.of(folder).resolve(Database.FILE)));
    }

    /** Waits for the markers of transactions, which the coordinator writes after it has responded. */
    private static void awaitTransactions(TopicPartition partition) throws Exception {
        for (int i = 0; end(partition, IsolationLevel.READ_COMMITTED) < end(partition, IsolationLevel.READ_UNCOMMITTED); i++) {
            if (i == 100) throw new IllegalStateException("A transaction stays open in " + partition);
            Thread.sleep(200);
        }
    }

    private static long end(TopicPartition partition, IsolationLevel level) throws Exception {
        return admin.listOffsets(Map.of(partition, OffsetSpec.latest()), new ListOffsetsOptions(level))
                .partitionResult(partition).get().offset();
    }
}
