import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.server.config.ConfigSynonym;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;
import org.apache.kafka.storage.internals.log.LogConfig;

/**
 * Kafka's own definitions of its configs. `definitions` prints one JSON object a config, in order of definition; `judge VALUES...` prints for each
 * config what Kafka says of each value (a JSON list), null where it takes it.
 */
public class KafkaConfigs {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    public static void main(String[] args) throws Exception {
        Map<String, ConfigDef> tables = new LinkedHashMap<>();
        tables.put("broker", brokerConfigs());
        tables.put("topic", LogConfig.configDefCopy());
        tables.put("producer", ProducerConfig.configDef());
        tables.put("consumer", ConsumerConfig.configDef());
        List<String> values = args[0].equals("judge") ? List.of(args).subList(1, args.length) : null;
        for (Map.Entry<String, ConfigDef> table : tables.entrySet())
            for (ConfigDef.ConfigKey key : table.getValue().configKeys().values())
                System.out.println(values == null ? definition(table.getKey(), key) : verdicts(table.getKey(), key, values));
    }

    /** What a server's file may hold, and the throttles, which can only be set while it runs. */
    private static ConfigDef brokerConfigs() throws Exception {
        ConfigDef all = new ConfigDef(kafka.server.KafkaConfig.configDef());
        throttles().configKeys().values().forEach(all::define);
        return all;
    }

    private static ConfigDef throttles() throws Exception {
        return call("brokerQuotaConfigs", "org.apache.kafka.server.config.QuotaConfig", "org.apache.kafka.server.config.QuotaConfigs");
    }

    /** Calls a static method whose class has different names in Kafka 4.4 and 3.9. */
    @SuppressWarnings("unchecked")
    private static <T> T call(String method, String newerClass, String olderClass) throws Exception {
        boolean isNewer = KafkaConfigs.class.getClassLoader().getResource(newerClass.replace('.', '/') + ".class") != null;
        Class<?> owner = Class.forName(isNewer ? newerClass : olderClass);
        Object scalaObject = owner.getName().endsWith("$") ? owner.getField("MODULE$").get(null) : null;
        return (T) owner.getMethod(method).invoke(scalaObject);
    }

    private static String definition(String of, ConfigDef.ConfigKey key) throws Exception {
        Map<String, String> modes = call("dynamicConfigUpdateModes", "org.apache.kafka.server.config.DynamicBrokerConfig", "kafka.server.DynamicBrokerConfig$");
        boolean isThrottle = of.equals("broker") && throttles().names().contains(key.name);
        ObjectNode row = MAPPER.createObjectNode();
        row.put("of", of);
        row.put("name", key.name);
        row.put("type", key.type().name());
        row.put("default", key.hasDefault() ? ConfigDef.convertToString(key.defaultValue, key.type) : null);
        row.put("valid", key.validator == null ? null : key.validator.toString().replaceAll("(\\$\\$Lambda.*|@[0-9a-f]+)$", ""));
        if (of.equals("broker")) row.put("update", isThrottle ? "dynamic-only" : modes.getOrDefault(key.name, "read-only"));
        if (key.internalConfig) row.put("internal", true);
        List<ConfigSynonym> synonyms = of.equals("topic") ? ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS.getOrDefault(key.name, List.of()) : List.of();
        // The broker configs that stand in for it, with what turns their unit into its own.
        for (ConfigSynonym synonym : synonyms)
            row.withArray("broker").addArray().add(synonym.name()).add(Long.parseLong(synonym.converter().apply("1")));
        return MAPPER.writeValueAsString(row);
    }

    private static String verdicts(String of, ConfigDef.ConfigKey key, List<String> values) throws Exception {
        ArrayNode row = MAPPER.createArrayNode().add(of).add(key.name);
        for (String value : values) {
            try {
                Object parsed = ConfigDef.parseType(key.name, value, key.type);
                if (key.validator != null) key.validator.ensureValid(key.name, parsed);
                row.add((JsonNode) null);
            } catch (ConfigException refused) {
                row.add(refused.getMessage());
            }
        }
        return MAPPER.writeValueAsString(row);
    }
}
