import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.utils.Utils;

/**
 * Runs a producer and a consumer until it is killed. The arguments are their properties files and the topic. Each line of
 * output has an event, the time at which its operation began, and details.
 */
public class DrillClients {
  public static void main(String[] args) throws Exception {
    Properties producer = Utils.loadProps(args[0]), consumer = Utils.loadProps(args[1]);
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
      error.printStackTrace();
      Runtime.getRuntime().halt(1);
    });
    new Thread(() -> produce(producer, args[2])).start();
    new Thread(() -> consume(consumer, args[2])).start();
    watchCluster(consumer, args[2]);
  }

  /** Sends 20 records a second to the partitions in turn. */
  static void produce(Properties properties, String topic) {
    Producer<String, String> producer = new KafkaProducer<>(properties);
    int partitionCount = producer.partitionsFor(topic).size();
    print("partitions", System.currentTimeMillis(), partitionCount);
    for (int number = 0; ; number++) {
      long sentMs = System.currentTimeMillis();
      int partition = number % partitionCount;
      producer.send(new ProducerRecord<>(topic, partition, sentMs, null, "order " + number),
          (metadata, error) -> print(error == null ? "writes" : "sendFailed", sentMs, partition));
      Utils.sleep(50);
    }
  }

  /** Commits after each poll that returned records. */
  static void consume(Properties properties, String topic) {
    Consumer<String, String> consumer = new KafkaConsumer<>(properties);
    consumer.subscribe(List.of(topic));
    while (true) {
      ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(200));
      for (ConsumerRecord<String, String> record : records) print("reads", record.timestamp(), record.partition());
      if (records.isEmpty()) continue;
      long startMs = System.currentTimeMillis();
      try {
        consumer.commitSync();
        for (TopicPartition partition : records.partitions()) print("commits", startMs, partition.partition());
      } catch (KafkaException error) {
        print("commitFailed", startMs, error);
      }
    }
  }

  /**
   * Prints the active controller and the group's coordinator whenever all replicas are in sync and the preferred ones are
   * leaders. It elects those once a restarted broker has caught up, so that the next broker to be killed leads partitions.
   */
  static void watchCluster(Properties consumer, String topic) {
    String group = consumer.getProperty("group.id");
    Admin admin = Admin.create(Map.of("bootstrap.servers", consumer.get("bootstrap.servers"),
        "request.timeout.ms", "3000", "default.api.timeout.ms", "3000"));
    for (; ; Utils.sleep(500)) {
      long startMs = System.currentTimeMillis();
      try {
        List<TopicPartitionInfo> partitions = admin.describeTopics(List.of(topic, "__consumer_offsets")).allTopicNames().get()
            .values().stream().flatMap(description -> description.partitions().stream()).toList();
        if (partitions.stream().anyMatch(one -> one.leader() == null || one.isr().size() < one.replicas().size())) continue;
        if (partitions.stream().anyMatch(one -> one.leader().id() != one.replicas().get(0).id())) {
          admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
          continue;
        }
        int controller = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        int coordinator = admin.describeConsumerGroups(List.of(group)).all().get().get(group).coordinator().id();
        print("healthy", startMs, controller + " " + coordinator);
      } catch (Exception error) {
        print("unhealthy", startMs, error);
      }
    }
  }

  static void print(String event, long startMs, Object details) {
    System.out.println(event + " " + startMs + " " + details);
  }
}
