import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.*;
import java.util.*;
import kafka.server.KafkaConfig;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.StringSerializer;

/** Reads a broker's or a client's configs from each line, and prints the exception or a summary. It opens no socket. */
public class ValidateListeners {
  public static void main(String[] args) throws Exception {
    ObjectMapper json = new ObjectMapper();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      Properties configs = json.readValue(line, Properties.class);
      try {
        System.out.println(configs.containsKey("bootstrap.servers") ? client(configs) : broker(configs));
      } catch (RuntimeException e) {
        System.out.println(e.toString().replace('\n', ' '));
      }
    }
  }

  private static String broker(Properties configs) {
    KafkaConfig config = KafkaConfig.fromProps(configs, false);
    if (configs.getProperty("process.roles", "").trim().equals("controller")) return "starts";
    return "starts: " + config.listeners().size() + " bound, " + config.effectiveAdvertisedBrokerListeners().size()
        + " advertised, " + config.interBrokerListenerName().value() + " between brokers";
  }

  private static String client(Properties configs) {
    configs.put("key.serializer", StringSerializer.class);
    configs.put("value.serializer", StringSerializer.class);
    List<String> urls = new ProducerConfig(configs).getList("bootstrap.servers");
    return "starts: " + ClientUtils.parseAndValidateAddresses(urls, "use_all_dns_ips").size() + " servers";
  }
}
