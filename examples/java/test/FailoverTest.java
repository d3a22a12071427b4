import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

class FailoverTest {
    @Test
    void noOrderIsLostOrDuplicatedWhenTheLeaderIsKilled() throws Exception {
        Highwater.call("createTopic", Map.of("name", "orders", "configs", Map.of("min.insync.replicas", 2)));
        int leader = Highwater.leaderOf("orders", 0);
        Map<String, Object> config = Map.of("bootstrap.servers", Highwater.BOOTSTRAP_SERVERS);
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            assertEquals(0, producer.send(new ProducerRecord<>("orders", "before")).get().offset());
            Highwater.call("kill", Map.of("server", leader));
            assertEquals(1, producer.send(new ProducerRecord<>("orders", "after")).get().offset());
            assertNotEquals(leader, Highwater.leaderOf("orders", 0));
        } finally {
            Highwater.call("restart", Map.of("server", leader));
        }
    }
}
