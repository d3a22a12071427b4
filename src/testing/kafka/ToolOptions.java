import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import net.sourceforge.argparse4j.inf.ArgumentParser;

/**
 * Gives command lines to Kafka's own tools, which read them and do no more. Each line of the input is a JSON list: a script of Kafka's `bin`, then its words; or
 * `server.properties`, then `name=value`. For each a line is printed: `ok`, or what Kafka says is wrong.
 */
public class ToolOptions {
    private static final boolean IS_KAFKA_4 = ToolOptions.class.getResource("/kafka/zk/KafkaZkClient.class") == null;

    public static void main(String[] args) throws Exception {
        // Classes that have moved between the releases are loaded by name.
        String exit = "org.apache.kafka.common.utils." + (IS_KAFKA_4 ? "internals.Exit" : "Exit");
        Class<?> procedure = Class.forName(exit + "$Procedure");
        Object throwing = Proxy.newProxyInstance(procedure.getClassLoader(), new Class<?>[] {procedure}, (proxy, method, given) -> {
            throw new IllegalArgumentException(given[1] == null ? "exit " + given[0] : given[1].toString());
        });
        Class.forName(exit).getMethod("setExitProcedure", procedure).invoke(null, throwing);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            List<String> words = new ArrayList<>();
            for (JsonNode word : new ObjectMapper().readTree(line)) words.add(word.asText());
            System.out.println(verdict(words.get(0), words.subList(1, words.size()).toArray(new String[0])));
        }
    }

    private static String verdict(String tool, String[] words) {
        try {
            switch (tool) {
                case "kafka-topics.sh" -> make("org.apache.kafka.tools.TopicCommand$TopicCommandOptions", words);
                case "kafka-configs.sh" -> checkConfigOptions(words);
                case "kafka-console-consumer.sh" -> make("org.apache.kafka.tools.consumer.ConsoleConsumerOptions", words);
                case "kafka-console-producer.sh" -> make(IS_KAFKA_4 ? "org.apache.kafka.tools.ConsoleProducer$ConsoleProducerOptions" : "kafka.tools.ConsoleProducer$ProducerConfig", words);
                case "kafka-producer-perf-test.sh" -> parsePerformance(words);
                case "server.properties" -> readBroker(words);
                default -> throw new IllegalArgumentException("no tool " + tool);
            }
            return "ok";
        } catch (Throwable problem) {
            Throwable cause = problem instanceof InvocationTargetException ? problem.getCause() : problem;
            return String.valueOf(cause.getMessage()).replace('\n', ' ');
        }
    }

    private static void checkConfigOptions(String[] words) throws Exception {
        Object options = make((IS_KAFKA_4 ? "org.apache.kafka.tools" : "kafka.admin") + ".ConfigCommand$ConfigCommandOptions", words);
        Method check = options.getClass().getMethod("checkArgs");
        check.setAccessible(true);
        check.invoke(options);
    }

    private static Object make(String name, String[] words) throws Exception {
        Constructor<?> constructor = Class.forName(name).getDeclaredConstructor(String[].class);
        constructor.setAccessible(true);
        return constructor.newInstance((Object) words);
    }

    private static void parsePerformance(String[] words) throws Exception {
        Method method = Class.forName("org.apache.kafka.tools.ProducerPerformance").getDeclaredMethod("argParser");
        method.setAccessible(true);
        ((ArgumentParser) method.invoke(null)).parseArgs(words);
    }

    private static void readBroker(String[] words) {
        Properties properties = new Properties();
        for (String word : words) properties.setProperty(word.substring(0, word.indexOf('=')), word.substring(word.indexOf('=') + 1));
        kafka.server.KafkaConfig.fromProps(properties, false);
    }
}
