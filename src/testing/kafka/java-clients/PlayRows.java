import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.Admin;

/** Reads one row per line, plays the rows concurrently against the given broker, and prints the events of each in one line. */
public class PlayRows {
  static final ObjectMapper JSON = new ObjectMapper();
  private static final int CONCURRENT_ROWS = 16;

  /** This row loads the clients' classes, which would otherwise delay the first rows by seconds. */
  private static final String WARM_UP = """
      {"topics": [{"topic": "warm-up", "partitionCount": 1}], "untilMs": 3000, "script": [
        {"atMs": 0, "command": {"type": "addProducer", "name": "p", "config":
          {"configs": {}, "topic": "warm-up", "recordsPerSecond": 100, "keyCount": 0, "valueBytes": 10}}},
        {"atMs": 0, "command": {"type": "addConsumer", "name": "a", "config": {"configs": {}, "topic": "warm-up", "group": "warm-up-a"}}},
        {"atMs": 0, "command": {"type": "addConsumer", "name": "b", "config":
          {"configs": {"group.protocol": "consumer"}, "topic": "warm-up", "group": "warm-up-b"}}},
        {"atMs": 0, "command": {"type": "addShareConsumer", "name": "c", "config": {"configs": {}, "topic": "warm-up", "group": "warm-up-c"}}}]}
      """;

  public static void main(String[] args) throws Exception {
    String bootstrap = args[0];
    Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
    List<RowRun> runs = new ArrayList<>();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line; (line = input.readLine()) != null; ) runs.add(new RowRun(JSON.readTree(line), bootstrap, admin));
    try {
      new RowRun(JSON.readTree(WARM_UP), bootstrap, admin).call();
      ExecutorService pool = Executors.newFixedThreadPool(CONCURRENT_ROWS);
      Map<RowRun, Future<List<JsonNode>>> results = new HashMap<>();
      runs.stream().sorted(Comparator.comparingLong(run -> -run.untilMs)).forEach(run -> results.put(run, pool.submit(run)));
      for (RowRun run : runs) {
        System.out.write(JSON.writeValueAsBytes(results.get(run).get()));
        System.out.println();
      }
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1);
    }
    // Some applications may still be blocked in a call.
    System.exit(0);
  }
}
