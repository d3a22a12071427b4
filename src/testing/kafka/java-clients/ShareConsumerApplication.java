import com.fasterxml.jackson.databind.JsonNode;
import java.util.*;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.KafkaException;

/** Polls a KafkaShareConsumer. In explicit mode, it acknowledges each record and calls commitAsync(). */
class ShareConsumerApplication extends Application {
  private static final String MODE = "share.acknowledgement.mode";

  private KafkaShareConsumer<String, String> consumer;
  private boolean isExplicit;

  ShareConsumerApplication(RowRun run, JsonNode addition) {
    super(run, addition);
  }

  @Override
  void construct(Map<String, Object> configs) {
    ConsumerApplication.complete(configs, spec);
    if (spec.has("poisonValue")) configs.putIfAbsent(MODE, "explicit");
    isExplicit = "explicit".equals(configs.get(MODE));
    consumer = new KafkaShareConsumer<>(configs);
  }

  @Override
  void work() throws InterruptedException {
    try {
      consumer.subscribe(List.of(spec.get("topic").asText()));
      // The only commands for a share consumer are those that end it.
      while (commands.isEmpty())
        for (ConsumerRecord<String, String> record : consumer.poll(ConsumerApplication.POLL_TIMEOUT)) {
          if (commands.poll(spec.path("processingMs").asLong(), TimeUnit.MILLISECONDS) != null) return;
          finish(record);
        }
    } catch (KafkaException | IllegalStateException e) {
      reportError("ConsumerFailed", e);
    } finally {
      consumer.close();
    }
  }

  private void finish(ConsumerRecord<String, String> record) {
    boolean fails = spec.has("poisonValue") && spec.get("poisonValue").asText().equals(record.value());
    String outcome = fails ? spec.path("onFailure").asText("release") : "accept";
    if (isExplicit || fails) {
      consumer.acknowledge(record, AcknowledgeType.valueOf(outcome.toUpperCase(Locale.ROOT)));
      consumer.commitAsync();
    }
    report("ShareRecordProcessed", "offset", record.offset(), "deliveryCount", record.deliveryCount().orElseThrow(), "outcome", outcome);
  }
}
