import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.common.KafkaException;

/** A single-threaded application around one Java client. It behaves as the simulated client with the same `config` does. */
abstract class Application implements Runnable {
  static final JsonNode END_OF_ROW = PlayRows.JSON.createObjectNode().put("type", "removeClient");

  final RowRun run;
  final String name;
  /** The `config` of the command that added the client. */
  final JsonNode spec;
  /** The commands for this client that it has not handled yet. */
  final BlockingQueue<JsonNode> commands = new LinkedBlockingQueue<>();
  final CountDownLatch constructed = new CountDownLatch(1);

  Application(RowRun run, JsonNode addition) {
    this.run = run;
    name = addition.get("name").asText();
    spec = addition.get("config");
  }

  /** Creates the Java client from the row's configs and the broker's address. */
  abstract void construct(Map<String, Object> configs);

  /** Uses the client until a command ends the application, and closes it. */
  abstract void work() throws InterruptedException;

  @Override
  public void run() {
    Map<String, Object> configs = new HashMap<>(Map.of("bootstrap.servers", run.bootstrap));
    configs.putAll(RowRun.texts(spec.get("configs")));
    try {
      construct(configs);
    } catch (KafkaException e) {
      reportError("ClientStartFailed", unwrap(e));
      return;
    } finally {
      constructed.countDown();
    }
    try {
      work();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the exception behind Kafka's "Failed to construct" and "Failed to create" wrappers. */
  static Throwable unwrap(Throwable e) {
    boolean isWrapper = e.getCause() != null && String.valueOf(e.getMessage()).matches("Failed to (construct|create) .*");
    return isWrapper ? unwrap(e.getCause()) : e;
  }

  /** Reports a trace event. The names and values of its fields alternate. */
  void report(String type, Object... fields) {
    ObjectNode event = PlayRows.JSON.createObjectNode().put("type", type).put("client", name);
    for (int i = 0; i < fields.length; i += 2) event.set((String) fields[i], PlayRows.JSON.valueToTree(fields[i + 1]));
    run.report(event);
  }

  /** Reports a trace event with an exception's `error` and `message`. */
  void reportError(String type, Throwable e, Object... fields) {
    List<Object> all = new ArrayList<>(Arrays.asList("error", e.getClass().getSimpleName(), "message", e.getMessage()));
    all.addAll(Arrays.asList(fields));
    report(type, all.toArray());
  }
}
