import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.*;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.*;

/** Reads a program and its configs from each line, constructs that client, and prints its exception or "starts". */
public class ConstructClients {
  public static void main(String[] args) throws Exception {
    ObjectMapper json = new ObjectMapper();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    // The clients need an address, but no broker. A socket that is bound and does not listen refuses their connections.
    try (Socket socket = new Socket()) {
      socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      for (String line; (line = input.readLine()) != null; ) {
        JsonNode probe = json.readTree(line);
        Map<String, Object> configs = new HashMap<>(Map.of(
            "bootstrap.servers", "127.0.0.1:" + socket.getLocalPort(),
            "key.serializer", StringSerializer.class, "value.serializer", StringSerializer.class,
            "key.deserializer", StringDeserializer.class, "value.deserializer", StringDeserializer.class));
        probe.get("configs").fieldNames().forEachRemaining(name -> configs.put(name, probe.get("configs").get(name).asText()));
        System.out.println(outcome(probe.get("program").asText(), configs));
      }
    }
    System.exit(0);
  }

  /** Closes a client on another thread, because its network thread may sleep for as long as a probed backoff. */
  private static void closeLater(java.util.function.Consumer<Duration> close) {
    new Thread(() -> close.accept(Duration.ZERO)).start();
  }

  @SuppressWarnings("deprecation")
  private static String outcome(String program, Map<String, Object> configs) {
    try {
      if (program.equals("producer")) closeLater(new KafkaProducer<>(configs)::close);
      else if (program.equals("shareConsumer")) closeLater(new KafkaShareConsumer<>(configs)::close);
      else {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(configs);
        if (configs.containsKey("group.id") && !configs.containsKey("group.protocol")) consumer.subscribe(List.of("t"));
        closeLater(consumer::close);
      }
      return "starts";
    } catch (RuntimeException e) {
      Throwable cause = e;
      while (cause.getCause() != null && cause.getMessage().matches("Failed to (construct|create) .*")) cause = cause.getCause();
      return cause.getClass().getSimpleName() + ": " + cause.getMessage();
    }
  }
}
