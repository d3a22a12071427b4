import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Creates a KafkaConsumer or a KafkaShareConsumer, and closes it at the first command. */
class ConsumerApplication extends Application {
  private final boolean sharesRecords;
  private Runnable close;

  ConsumerApplication(RowRun run, JsonNode addition) {
    super(run, addition);
    sharesRecords = addition.get("type").asText().equals("addShareConsumer");
  }

  @Override
  void construct(Map<String, Object> configs) {
    configs.putIfAbsent("key.deserializer", StringDeserializer.class);
    configs.putIfAbsent("value.deserializer", StringDeserializer.class);
    if (spec.has("group")) configs.put("group.id", spec.get("group").asText());
    if (sharesRecords) close = new KafkaShareConsumer<String, String>(configs)::close;
    else close = new KafkaConsumer<String, String>(configs)::close;
  }

  @Override
  void work() throws InterruptedException {
    commands.take();
    close.run();
  }
}
