import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.*;
import kafka.common.OffsetAndMetadata;
import kafka.coordinator.group.*;
import kafka.coordinator.transaction.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.server.common.MetadataVersion;
import scala.Option;
import scala.Tuple2;
import scala.jdk.javaapi.CollectionConverters;

/** Prints keys and values of __consumer_offsets and __transaction_state as Kafka's coordinators write them: a line each, with what they were made of. */
public class StoredRecords {
  static final MetadataVersion VERSION = MetadataVersion.IBP_3_9_IV0;
  static final long NOW_MS = 1_700_000_000_123L;
  static final HexFormat HEX = HexFormat.of();

  public static void main(String[] words) throws Exception {
    offset("billing", "orders", 0, 0, -1, "", -1);
    offset("billing", "orders", 11, 5_000_000_000L, 7, "at line 3", -1);
    offset("\uC815\uC0B0", "a.b_c-d", 70_000, 42, 0, "\uBA54\uBAA8", -1);
    offset("old-client", "orders", 2, 17, -1, "", NOW_MS + 86_400_000);

    group("offsets-only", 0, null, null, null);
    group("left", 4, "consumer", null, null);
    group("billing", 1, "consumer", "range", "a-1", member("a-1", null, "000100", "0003ff"));
    group("\uC815\uC0B0", 300, "consumer", "cooperative-sticky", "b-2", member("a-1", "instance-1", "0102", ""), member("b-2", null, "03", "0405"));

    transaction("payer", 0, 0, "Empty", -1);
    transaction("\uACB0\uC81C", 5_000_000_000L, 32_766, "Ongoing", NOW_MS - 500, new TopicPartition("orders", 2));
    for (String state : List.of("Ongoing", "PrepareCommit", "PrepareAbort", "PrepareEpochFence"))
      transaction("payer", 1000, 3, state, NOW_MS - 500, new TopicPartition("__consumer_offsets", 49), new TopicPartition("orders", 2), new TopicPartition("orders", 0));
    for (String state : List.of("CompleteCommit", "CompleteAbort", "Dead")) transaction("payer", 1000, 3, state, NOW_MS - 500);
  }

  static void offset(String group, String topic, int partition, long offset, int leaderEpoch, String metadata, long expireMs) throws Exception {
    OffsetAndMetadata committed = new OffsetAndMetadata(
        offset, leaderEpoch < 0 ? Optional.empty() : Optional.of(leaderEpoch), metadata, NOW_MS, Option.apply(expireMs < 0 ? null : (Object) expireMs));
    print(
        fields("kind", "offset", "groupId", group, "committed",
            fields("topic", topic, "partition", partition, "offset", offset, "leaderEpoch", leaderEpoch, "metadata", metadata, "commitTimestampMs", NOW_MS, "expireTimestampMs", expireMs)),
        GroupMetadataManager.offsetCommitKey(group, new TopicPartition(topic, partition)),
        GroupMetadataManager.offsetCommitValue(committed, VERSION));
  }

  record Member(String memberId, String groupInstanceId, String clientId, String clientHost, int rebalanceTimeoutMs, int sessionTimeoutMs, String subscription, String assignment) {}

  static Member member(String id, String instanceId, String subscription, String assignment) {
    return new Member(id, instanceId, "client-" + id, "/10.0.0.7", 300_000, 45_000, subscription, assignment);
  }

  static void group(String id, int generation, String protocolType, String protocol, String leader, Member... members) throws Exception {
    List<MemberMetadata> loaded = new ArrayList<>();
    Map<String, byte[]> assignments = new HashMap<>();
    for (Member m : members) {
      var protocols = CollectionConverters.asScala(List.of(new Tuple2<>(protocol, HEX.parseHex(m.subscription)))).toList();
      loaded.add(new MemberMetadata(m.memberId, Option.apply(m.groupInstanceId), m.clientId, m.clientHost, m.rebalanceTimeoutMs, m.sessionTimeoutMs, protocolType, protocols, new byte[0]));
      assignments.put(m.memberId, HEX.parseHex(m.assignment));
    }
    GroupState state = members.length == 0 ? kafka.coordinator.group.Empty$.MODULE$ : Stable$.MODULE$;
    GroupMetadata group = GroupMetadata.loadGroup(id, state, generation, protocolType, protocol, leader, Option.apply((Object) NOW_MS), CollectionConverters.asScala(loaded), Time.SYSTEM);
    print(
        fields("kind", "group", "groupId", id, "group",
            fields("generationId", generation, "protocolType", protocolType, "protocolName", protocol, "leaderId", leader, "stateSinceMs", NOW_MS), "members", members),
        GroupMetadataManager.groupMetadataKey(id),
        GroupMetadataManager.groupMetadataValue(group, CollectionConverters.asScala(assignments), VERSION));
  }

  static void transaction(String id, long producerId, int epoch, String state, long startMs, TopicPartition... partitions) throws Exception {
    scala.collection.immutable.Set<TopicPartition> set = CollectionConverters.asScala(List.of(partitions)).toSet();
    TxnTransitMetadata transit = new TxnTransitMetadata(producerId, -1, (short) epoch, (short) -1, 60_000, TransactionState$.MODULE$.fromName(state).get(), set, startMs, NOW_MS);
    var named = Arrays.stream(partitions).map(p -> fields("topic", p.topic(), "partition", p.partition())).toList();
    print(
        fields("kind", "transaction", "transactionalId", id, "transit",
            fields("producerId", producerId, "lastProducerId", -1, "producerEpoch", epoch, "lastProducerEpoch", -1, "timeoutMs", 60_000, "state", state, "partitions", named, "startMs", startMs, "lastUpdateMs", NOW_MS)),
        TransactionLog$.MODULE$.keyToBytes(id),
        TransactionLog$.MODULE$.valueToBytes(transit, false));
  }

  static Map<String, Object> fields(Object... pairs) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < pairs.length; i += 2) fields.put((String) pairs[i], pairs[i + 1]);
    return fields;
  }

  static void print(Map<String, Object> fields, byte[] key, byte[] value) throws Exception {
    fields.put("key", HEX.formatHex(key));
    fields.put("value", HEX.formatHex(value));
    System.out.write(new ObjectMapper().writeValueAsBytes(fields));
    System.out.println();
  }
}
