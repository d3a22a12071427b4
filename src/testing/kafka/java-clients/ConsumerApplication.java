import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Polls a KafkaConsumer, processes its records and commits them. It closes the consumer if poll() throws. */
class ConsumerApplication extends Application implements ConsumerRebalanceListener {
  static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

  private KafkaConsumer<String, String> consumer;

  ConsumerApplication(RowRun run, JsonNode addition) {
    super(run, addition);
  }

  /** Adds the configs that both kinds of consumer take from their `config`. */
  static void complete(Map<String, Object> configs, JsonNode spec) {
    configs.putIfAbsent("key.deserializer", StringDeserializer.class);
    configs.putIfAbsent("value.deserializer", StringDeserializer.class);
    if (spec.has("group")) configs.put("group.id", spec.get("group").asText());
  }

  @Override
  void construct(Map<String, Object> configs) {
    complete(configs, spec);
    if (spec.has("commit")) configs.putIfAbsent("enable.auto.commit", "false");
    consumer = new KafkaConsumer<>(configs);
  }

  @Override
  void work() throws InterruptedException {
    try {
      subscribe();
      while (handleCommands()) process(consumer.poll(POLL_TIMEOUT));
    } catch (KafkaException | IllegalStateException | IllegalArgumentException e) {
      reportError("ConsumerFailed", e);
    } finally {
      consumer.close();
    }
  }

  private void subscribe() {
    String topic = spec.get("topic").asText();
    if (spec.has("group") && !spec.has("partitions")) {
      consumer.subscribe(List.of(topic), this);
      return;
    }
    List<TopicPartition> partitions = new ArrayList<>();
    if (spec.has("partitions")) spec.get("partitions").forEach(id -> partitions.add(new TopicPartition(topic, id.asInt())));
    else consumer.partitionsFor(topic).forEach(info -> partitions.add(new TopicPartition(topic, info.partition())));
    consumer.assign(partitions);
  }

  /** Handles the pending commands, and returns whether the application continues. */
  private boolean handleCommands() {
    for (JsonNode command; (command = commands.poll()) != null; ) {
      switch (command.get("type").asText()) {
        case "stopProcess", "removeClient" -> {
          return false;
        }
        case "pauseConsumer" -> consumer.pause(consumer.assignment());
        case "resumeConsumer" -> consumer.resume(consumer.assignment());
        case "seek" -> consumer.seek(
            new TopicPartition(command.get("topic").asText(), command.get("partition").asInt()), command.get("to").asLong());
        default -> throw new UnsupportedOperationException("A consumer cannot handle " + command);
      }
    }
    return true;
  }

  private void process(ConsumerRecords<String, String> records) throws InterruptedException {
    if (records.isEmpty()) return;
    for (TopicPartition partition : records.partitions())
      report("RecordsConsumed", "partition", partition.partition(),
          "values", records.records(partition).stream().map(ConsumerRecord::value).toList());
    for (ConsumerRecord<String, String> record : records) {
      Thread.sleep(spec.path("processingMs").asLong());
      report("RecordProcessed", "partition", record.partition(), "offset", record.offset(), "value", record.value());
    }
    if (!spec.has("commit")) return;
    if (!spec.get("commit").asText().equals("afterProcessing")) throw new UnsupportedOperationException("commit: " + spec.get("commit"));
    try {
      consumer.commitSync();
      report("PositionsCommitted");
    } catch (KafkaException e) {
      reportError("CommitFailed", e);
    }
  }

  @Override
  public void onPartitionsAssigned(Collection<TopicPartition> added) {
    report("PartitionsAssigned", "partitions", names(consumer.assignment()), "added", names(added));
  }

  @Override
  public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
    report("PartitionsRevoked", "partitions", names(partitions));
  }

  @Override
  public void onPartitionsLost(Collection<TopicPartition> partitions) {
    report("PartitionsLost", "partitions", names(partitions));
  }

  private static List<String> names(Collection<TopicPartition> partitions) {
    return partitions.stream().map(TopicPartition::toString).sorted().toList();
  }
}
