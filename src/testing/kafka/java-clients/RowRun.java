import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.*;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Plays the script of one row and collects the events that its applications report. */
class RowRun implements Callable<List<JsonNode>> {
  final String bootstrap;
  final long untilMs;
  private final JsonNode row;
  private final Admin admin;
  private final Map<String, Application> applications = new HashMap<>();
  private final List<JsonNode> events = new ArrayList<>();
  private volatile long startNs;
  private volatile Throwable crash;

  RowRun(JsonNode row, String bootstrap, Admin admin) {
    this.row = row;
    this.bootstrap = bootstrap;
    this.admin = admin;
    untilMs = row.get("untilMs").asLong();
  }

  @Override
  public List<JsonNode> call() throws Exception {
    for (JsonNode topic : row.get("topics")) createTopic(topic);
    startNs = System.nanoTime();
    for (JsonNode step : row.get("script")) {
      sleepUntil(step.get("atMs").asLong());
      issue(step.get("command"));
    }
    sleepUntil(untilMs);
    for (Application application : applications.values()) application.constructed.await();
    if (crash != null) throw new IllegalStateException("An application crashed in " + row, crash);
    List<JsonNode> reported;
    synchronized (events) {
      reported = List.copyOf(events);
    }
    for (Application application : applications.values()) application.commands.add(Application.END_OF_ROW);
    return reported;
  }

  private void issue(JsonNode command) throws Exception {
    switch (command.get("type").asText()) {
      case "addProducer" -> start(new ProducerApplication(this, command));
      case "addConsumer" -> start(new ConsumerApplication(this, command));
      case "addShareConsumer" -> start(new ShareConsumerApplication(this, command));
      case "createTopic" -> createTopic(command);
      case "deleteTopic" -> admin.deleteTopics(List.of(command.get("topic").asText())).all().get();
      case "alterConfig" -> alterConfig(command);
      case "deleteRecords" -> deleteRecords(command);
      default -> applications.get(command.path(command.has("client") ? "client" : "machine").asText()).commands.add(command);
    }
  }

  private void start(Application application) {
    applications.put(application.name, application);
    Thread thread = new Thread(application, application.name);
    thread.setUncaughtExceptionHandler((ignored, e) -> crash = e);
    thread.start();
  }

  private void createTopic(JsonNode spec) throws Exception {
    NewTopic topic = new NewTopic(spec.get("topic").asText(), spec.get("partitionCount").asInt(), (short) 1);
    admin.createTopics(List.of(topic.configs(texts(spec.path("configs"))))).all().get();
  }

  private void alterConfig(JsonNode command) throws Exception {
    ConfigResource resource = command.has("group")
        ? new ConfigResource(ConfigResource.Type.GROUP, command.get("group").asText())
        : new ConfigResource(ConfigResource.Type.TOPIC, command.get("topic").asText());
    List<AlterConfigOp> changes = new ArrayList<>();
    texts(command.get("set")).forEach((name, value) -> changes.add(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET)));
    admin.incrementalAlterConfigs(Map.of(resource, changes)).all().get();
  }

  private void deleteRecords(JsonNode command) throws Exception {
    TopicPartition partition = new TopicPartition(command.get("topic").asText(), command.get("partition").asInt());
    admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(command.get("beforeOffset").asLong()))).all().get();
  }

  long nowMs() {
    return (System.nanoTime() - startNs) / 1_000_000;
  }

  private void sleepUntil(long atMs) throws InterruptedException {
    Thread.sleep(Math.max(0, atMs - nowMs()));
  }

  void report(ObjectNode event) {
    synchronized (events) {
      events.add(event.put("atMs", nowMs()));
    }
  }

  static Map<String, String> texts(JsonNode object) {
    Map<String, String> texts = new HashMap<>();
    object.fieldNames().forEachRemaining(name -> texts.put(name, object.get(name).asText()));
    return texts;
  }
}
