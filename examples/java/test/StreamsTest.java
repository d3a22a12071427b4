import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class StreamsTest {
    private static final int ROUNDS = 4;
    private static final int WORDS_PER_ROUND = 300;

    @Test
    @Timeout(150)
    void eachWordIsCountedOnceWhenALeaderIsKilled(@TempDir Path stateDir) throws Exception {
        for (var topic : List.of("words", "counts")) Highwater.call("createTopic", Map.of("name", topic, "partitions", 3));
        int leader = Highwater.leaderOf("counts", 0);
        Map<String, Object> config = Map.of(
            "bootstrap.servers", Highwater.BOOTSTRAP_SERVERS,
            "group.id", "audit",
            "auto.offset.reset", "earliest",
            "isolation.level", "read_committed");
        var counts = new HashMap<String, Long>();
        try (var streams = wordCount(stateDir);
             var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
             var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new LongDeserializer())) {
            streams.start();
            consumer.subscribe(List.of("counts"));
            for (int round = 1, read = 0; round <= ROUNDS; round++) {
                for (int i = 0; i < WORDS_PER_ROUND; i++) producer.send(new ProducerRecord<>("words", "" + i, "word " + i % 10));
                producer.flush();
                if (round == 2) Highwater.call("kill", Map.of("server", leader));
                if (round == 3) Highwater.call("restart", Map.of("server", leader));
                while (read < round * WORDS_PER_ROUND) {
                    for (var update : consumer.poll(Duration.ofMillis(100))) {
                        assertEquals(counts.merge(update.key(), 1L, Long::sum), update.value());
                        read++;
                    }
                }
            }
            assertEquals(0, consumer.poll(Duration.ofSeconds(2)).count());
        }
        for (long count : counts.values()) assertEquals(ROUNDS * WORDS_PER_ROUND / 10, count);
        assertEquals("[]", Highwater.call("violations", Map.of()).toString());
    }

    private static KafkaStreams wordCount(Path stateDir) {
        var builder = new StreamsBuilder();
        builder.stream("words", Consumed.with(Serdes.String(), Serdes.String()))
            .groupBy((key, word) -> word, Grouped.with(Serdes.String(), Serdes.String()))
            .count()
            .toStream()
            .to("counts");
        return new KafkaStreams(builder.build(), new StreamsConfig(Map.of(
            "application.id", "word-count",
            "bootstrap.servers", Highwater.BOOTSTRAP_SERVERS,
            "processing.guarantee", "exactly_once_v2",
            // Without a cache, each word produces one update.
            "statestore.cache.max.bytes", 0,
            "state.dir", stateDir.toString())));
    }
}
