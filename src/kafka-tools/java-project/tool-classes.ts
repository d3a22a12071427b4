/** The sources of the command line, and of the commands that prepare and show the topics and tables. */
export const TOOL_CLASSES = {
  Options: `import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/** The options of the command line. */
record Options(String instance, String bootstrapServers, Properties fromFile) {
    static final String USAGE = "Options: [--bootstrap-server HOST:PORT] [--command-config FILE] [--instance NAME]";

    static Options parse(List<String> args) throws IOException {
        var instance = Settings.DEFAULT_INSTANCE;
        String servers = null;
        var fromFile = new Properties();
        if (args.size() % 2 != 0) exitWithUsage(USAGE);
        for (int i = 0; i < args.size(); i += 2) {
            var value = args.get(i + 1);
            switch (args.get(i)) {
                case "--instance" -> instance = value;
                case "--bootstrap-server" -> servers = value;
                case "--command-config" -> {
                    try (var file = Files.newInputStream(Path.of(value))) {
                        fromFile.load(file);
                    }
                }
                default -> exitWithUsage(USAGE);
            }
        }
        if (servers == null) servers = fromFile.getProperty("bootstrap.servers", "localhost:9092");
        return new Options(instance, servers, fromFile);
    }

    /** Adds the configs of the command line, which replace those of the application. */
    Properties complete(Properties configs) {
        configs.putAll(fromFile);
        configs.put("bootstrap.servers", bootstrapServers);
        return configs;
    }

    static void exitWithUsage(String usage) {
        System.err.println(usage);
        System.exit(2);
    }
}
`,

  Tools: String.raw`import static example.Helpers.db;

import java.time.Duration;
import java.util.*;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.*;

/** Prepares and shows the topics and tables. README.md describes the commands. */
public class Tools {
    public static void main(String[] args) throws Exception {
        var usage = "Commands: setup, show, watch\n" + Options.USAGE;
        if (args.length == 0) Options.exitWithUsage(usage);
        var configs = Options.parse(List.of(args).subList(1, args.length)).complete(new Properties());
        switch (args[0]) {
            case "setup" -> {
                createTopics(configs);
                writeSampleOrders(configs);
                fillTables();
            }
            case "show" -> {
                System.out.print(describeTables());
                for (var topic : Settings.TOPICS) System.out.print(describe("Topic " + topic, read(configs, topic)));
            }
            case "watch" -> watchTables();
            default -> Options.exitWithUsage(usage);
        }
    }

    private static void createTopics(Properties configs) throws Exception {
        try (var admin = Admin.create(configs)) {
            for (var topic : Settings.TOPICS) {
                try {
                    admin.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty()))).all().get();
                    System.out.println("Created the topic " + topic);
                } catch (ExecutionException error) {
                    if (!(error.getCause() instanceof TopicExistsException)) throw error;
                    System.out.println("The topic " + topic + " already exists");
                }
            }
        }
    }

    private static void writeSampleOrders(Properties configs) throws Exception {
        if (Settings.INPUT_ORDERS.isEmpty()) return;
        if (!read(configs, Settings.INPUT_TOPIC).isEmpty()) {
            System.out.println("The topic " + Settings.INPUT_TOPIC + " has records, so it gets no sample orders");
            return;
        }
        try (var producer = new KafkaProducer<>(configs, new StringSerializer(), new Order.Serializer())) {
            for (var text : Settings.INPUT_ORDERS) producer.send(new Order(text).toRecord(Settings.INPUT_TOPIC)).get();
        }
        System.out.println("Wrote " + Settings.INPUT_ORDERS.size() + " sample orders");
    }

    private static void fillTables() {
        db.createTables(Settings.BILLS_ARE_UNIQUE);
        if (!db.read("orders").isEmpty() || !db.read("requests").isEmpty()) return;
        for (var text : Settings.STORED_ORDERS) db.insertIfAbsent("orders", new Order(text));
        for (var text : Settings.NEW_ORDERS) db.insert("requests", new Order(text));
    }

    /** Returns the orders that a read_committed consumer finds in a topic. */
    static List<Order> read(Properties common, String topic) {
        var configs = new Properties();
        configs.putAll(common);
        configs.remove("group.id");
        configs.put("isolation.level", "read_committed");
        configs.put("fetch.max.wait.ms", "100");
        try (var consumer = new KafkaConsumer<>(configs, new StringDeserializer(), new Order.Deserializer())) {
            var partitions = consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition())).toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            var ends = consumer.endOffsets(partitions);
            var orders = new ArrayList<Order>();
            while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                for (var record : consumer.poll(Duration.ofMillis(100))) orders.add(record.value());
            }
            return orders;
        }
    }

    private static void watchTables() throws InterruptedException {
        for (var shown = ""; true; Thread.sleep(500)) {
            var tables = describeTables();
            if (!tables.equals(shown)) System.out.println(tables);
            shown = tables;
        }
    }

    private static String describeTables() {
        var text = new StringBuilder();
        for (var table : Database.TABLES) text.append(describe("Table " + table, db.read(table)));
        return text.toString();
    }

    private static String describe(String title, List<Order> orders) {
        var text = new StringBuilder(title + ": " + orders.size() + "\n");
        for (var order : orders) text.append("  ").append(order == null ? "null" : order.text()).append("\n");
        return text.toString();
    }
}
`,
} as const;
