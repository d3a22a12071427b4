import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends an evenly spaced workload and the records of commands, and makes the transactional calls of commands. */
class ProducerApplication extends Application {
  private KafkaProducer<String, String> producer;
  private boolean isTransactional;

  ProducerApplication(RowRun run, JsonNode addition) {
    super(run, addition);
  }

  @Override
  void construct(Map<String, Object> configs) {
    configs.putIfAbsent("key.serializer", StringSerializer.class);
    configs.putIfAbsent("value.serializer", StringSerializer.class);
    isTransactional = configs.containsKey("transactional.id");
    producer = new KafkaProducer<>(configs);
  }

  @Override
  void work() throws InterruptedException {
    if (isTransactional) attempt("ProducerFailed", producer::initTransactions);
    double rate = spec.get("recordsPerSecond").asDouble();
    long count = rate == 0 ? 0 : spec.has("lines") ? spec.get("lines").size() : spec.path("recordCount").asLong(Long.MAX_VALUE);
    long dueMs = run.nowMs();
    for (int generated = 0; ; ) {
      JsonNode command = commands.poll(generated < count ? dueMs - run.nowMs() : Long.MAX_VALUE, TimeUnit.MILLISECONDS);
      if (command == null) {
        generate(generated++);
        dueMs = run.nowMs() + Math.round(1000 / rate);
      } else if (command == END_OF_ROW) {
        producer.close(Duration.ZERO);
        return;
      } else if (Set.of("removeClient", "stopProcess").contains(command.get("type").asText())) {
        producer.close();
        return;
      } else handle(command);
    }
  }

  private void generate(int number) {
    int keyCount = spec.get("keyCount").asInt();
    String label = "v-" + number;
    String value = spec.has("lines")
        ? spec.get("lines").get(number).asText()
        : label + "a".repeat(Math.max(0, spec.get("valueBytes").asInt() - label.length()));
    send(new ProducerRecord<>(spec.get("topic").asText(), keyCount == 0 ? null : "key-" + number % keyCount, value));
  }

  private void handle(JsonNode command) {
    switch (command.get("type").asText()) {
      case "produce" -> send(new ProducerRecord<>(
          command.get("topic").asText(),
          command.get("partition").isNull() ? null : command.get("partition").asInt(),
          command.get("key").textValue(),
          command.get("value").textValue()));
      case "beginTransaction" -> attempt("CommandRefused", producer::beginTransaction);
      case "sendOffsetsToTransaction" -> attempt("CommandRefused", () -> sendOffsets(command));
      case "commitTransaction" -> {
        if (attempt("CommandRefused", producer::commitTransaction)) report("TransactionCommitted");
      }
      case "abortTransaction" -> {
        if (attempt("CommandRefused", producer::abortTransaction)) report("TransactionAborted");
      }
      default -> throw new IllegalArgumentException("A producer cannot handle " + command);
    }
  }

  @SuppressWarnings("removal")
  private void sendOffsets(JsonNode command) {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    for (JsonNode one : command.get("offsets"))
      offsets.put(new TopicPartition(one.get("topic").asText(), one.get("partition").asInt()), new OffsetAndMetadata(one.get("offset").asLong()));
    producer.sendOffsetsToTransaction(offsets, new ConsumerGroupMetadata(command.get("group").asText()));
  }

  /** Makes a call and returns whether it succeeded. An exception is reported as an event of the given type. */
  private boolean attempt(String failureType, Runnable call) {
    try {
      call.run();
      return true;
    } catch (KafkaException | IllegalStateException e) {
      reportError(failureType, e);
      return false;
    }
  }

  private void send(ProducerRecord<String, String> record) {
    List<String> values = List.of(Objects.requireNonNullElse(record.value(), ""));
    Callback callback = (result, e) -> {
      if (e != null) reportError("RecordsFailed", e, "topic", record.topic(), "values", values);
      else report("RecordsAcknowledged", "topic", result.topic(), "partition", result.partition(), "baseOffset", result.offset(), "values", values);
    };
    try {
      producer.send(record, callback);
    } catch (KafkaException | IllegalStateException | IllegalArgumentException e) {
      callback.onCompletion(null, e);
    }
  }
}
