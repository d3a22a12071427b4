import type { Release } from '../../../engine/kernel/release.ts';

/** The files that the script reads from `$DIR`. */
export const FILES: Readonly<Record<string, string>> = {
  'admin.properties': 'client.id=lab',
  'topic.properties': 'cleanup.policy=compact,delete',
  'topics.json': '{"version":1,"topics":[{"topic":"notes"}]}',
  'plan.json': '{"version":1,"partitions":[{"topic":"notes","partition":0,"replicas":[1]}]}',
  'bad-plan.json': '{"version":1,"partitions":[{"topic":"notes","partition":0,"replicas":[7]}]}',
  'election.json': '{"partitions":[{"topic":"notes","partition":0}]}',
  'delete.json': '{"version":1,"partitions":[{"topic":"notes","partition":0,"offset":1}]}',
};

/** `$AT` names the broker. The words after `<<<` are lines of input. A line may be limited to one release. */
const SCRIPT = `
kafka-topics $AT --create --topic notes
kafka-topics $AT --create --topic web_clicks --partitions 3 --replication-factor 1 --config retention.ms=9000000
kafka-topics $AT --create --topic notes
kafka-topics $AT --create --topic notes --if-not-exists
kafka-topics $AT --create --topic wide --replication-factor 2
kafka-topics $AT -list --exclude-internal --command-config $DIR/admin.properties
kafka-topics $AT --desc --topic notes stray
kafka-topics $AT --alter --topic web_clicks --partitions 4
kafka-topics $AT --alter --topic web_clicks --partitions 2
kafka-topics $AT --describe --topic web_clicks
kafka-topics $AT --describe --topic web_clicks --topics-with-overrides
kafka-topics $AT --describe --topic absent
kafka-topics $AT --describe --under-replicated-partitions
kafka-topics $AT --create
kafka-topics --version
kafka-console-producer $AT --topic notes --sync --property parse.key=true --property key.separator=: <<< a:1 b:2 c:3
kafka-console-producer $AT --topic web_clicks --producer-property acks=1 --property parse.key=true --property key.separator=: <<< a:1 b:2
kafka-console-consumer $AT --topic notes --from-beginning --max-messages 2 --group readers
kafka-console-consumer $AT --topic notes --partition 0 --offset 1 --max-messages 2 --property print.key=true --property print.offset=true --property print.partition=true --property print.timestamp=true --property print.headers=true
kafka-console-consumer $AT --topic notes --partition 0 --timeout-ms 500 --consumer-property max.poll.records=1
kafka-consumer-groups $AT --list
kafka-consumer-groups $AT --list --state
kafka-consumer-groups $AT --describe --group readers
kafka-consumer-groups $AT --describe --group readers --state
kafka-consumer-groups $AT --describe --group readers --members
kafka-consumer-groups $AT --describe --group absent
kafka-consumer-groups $AT --reset-offsets --group readers --topic notes --to-earliest
kafka-consumer-groups $AT --reset-offsets --group readers --topic notes --to-latest --dry-run --export
kafka-consumer-groups $AT --reset-offsets --group readers --topic notes --shift-by -1 --execute
4.4 kafka-groups $AT --list
kafka-consumer-groups $AT --delete --group readers
kafka-consumer-groups $AT --delete --group absent
kafka-console-consumer $AT --topic __consumer_offsets --partition 0 --offset 0 --timeout-ms 3000 --formatter org.apache.kafka.tools.consumer.OffsetsMessageFormatter
kafka-console-consumer $AT --topic __consumer_offsets --partition 0 --offset 0 --timeout-ms 3000 --formatter kafka.coordinator.group.GroupMetadataManager$OffsetsMessageFormatter
kafka-console-consumer $AT --topic notes --partition 0 --offset 0 --max-messages 1 --formatter org.apache.kafka.tools.consumer.OffsetsMessageFormatter
4.4 kafka-share-groups $AT --reset-offsets --group workers --topic notes --to-earliest --execute
4.4 kafka-console-share-consumer $AT --topic notes --group workers --formatter-property print.delivery=true --max-messages 1 --reject
4.4 kafka-console-share-consumer $AT --topic notes --group workers --formatter-property print.delivery=true --max-messages 2
4.4 kafka-console-share-consumer $AT --topic notes --group workers --formatter-property print.delivery=true --release --reject
4.4 kafka-groups $AT --list
4.4 kafka-consumer-groups $AT --describe --group workers
4.4 kafka-share-groups $AT --list --state
4.4 kafka-share-groups $AT --describe --all-groups --verbose
4.4 kafka-share-groups $AT --describe --group workers --members
4.4 kafka-share-groups $AT --describe --group workers --state --verbose
4.4 kafka-share-groups $AT --describe --group absent
4.4 kafka-share-groups $AT --reset-offsets --group workers --all-topics --to-latest
4.4 kafka-share-groups $AT --reset-offsets --group workers --all-topics --to-offset 2 --dry-run --export
4.4 kafka-share-groups $AT --delete-offsets --group workers --topic notes --topic web_clicks
4.4 kafka-share-groups $AT --delete-offsets --group absent --topic notes
4.4 kafka-share-groups $AT --describe --group workers
4.4 kafka-share-groups $AT --delete --group workers --group absent
kafka-configs $AT --alter --entity-type topics --entity-name notes --add-config max.message.bytes=64000
kafka-configs $AT --describe --topic notes
kafka-configs $AT --alter --topic notes --delete-config max.message.bytes
kafka-configs $AT --alter --topic web_clicks --add-config-file $DIR/topic.properties
kafka-configs $AT --alter --topic notes --add-config colour=red
kafka-configs $AT --describe --broker 1
kafka-configs $AT --describe --entity-type clients
kafka-configs $AT --alter --entity-type clients --entity-name shop --add-config producer_byte_rate=1024,consumer_byte_rate=20000000
kafka-configs $AT --alter --client-defaults --add-config producer_byte_rate=9000000000
kafka-configs $AT --describe --client shop
kafka-configs $AT --describe --entity-type clients --entity-default
kafka-configs $AT --describe --entity-type clients
kafka-configs $AT --describe --client absent
kafka-configs $AT --alter --client shop --add-config colour=red
kafka-configs $AT --alter --client shop --delete-config colour
kafka-configs $AT --alter --client shop --add-config producer_byte_rate=fast
kafka-configs $AT --alter --client shop --add-config producer_byte_rate=1.5
kafka-configs $AT --alter --client shop --add-config producer_byte_rate=-1
kafka-configs $AT --alter --client shop --delete-config producer_byte_rate
kafka-configs $AT --alter --client shop --delete-config producer_byte_rate
kafka-configs $AT --alter --entity-type clients --add-config producer_byte_rate=1
kafka-configs $AT --alter --entity-type clients --entity-default --delete-config producer_byte_rate
kafka-get-offsets $AT --topic web_clicks
kafka-get-offsets $AT --topic notes --time 1000
kafka-get-offsets $AT --topic-partitions notes:0,web.*:1-3 --exclude-internal-topics
kafka-get-offsets $AT --topic absent
kafka-dump-log --files $DIR/data/notes-0/00000000000000000000.log --print-data-log
kafka-log-dirs $AT --describe --topic-list notes
kafka-transactions $AT list
kafka-transactions $AT describe --transactional-id z000-warm
kafka-transactions $AT describe --transactional-id absent
kafka-transactions $AT describe-producers --topic notes --partition 0
kafka-transactions $AT find-hanging --broker-id 1
kafka-delete-records $AT --offset-json-file $DIR/delete.json
kafka-get-offsets $AT --topic notes --time earliest
kafka-leader-election $AT --election-type preferred --topic notes --partition 0
kafka-leader-election $AT --election-type preferred --path-to-json-file $DIR/election.json
kafka-leader-election $AT --election-type preferred --all-topic-partitions
kafka-reassign-partitions $AT --generate --topics-to-move-json-file $DIR/topics.json --broker-list 1
kafka-reassign-partitions $AT --execute --reassignment-json-file $DIR/plan.json
kafka-reassign-partitions $AT --verify --reassignment-json-file $DIR/plan.json
kafka-reassign-partitions $AT --execute --reassignment-json-file $DIR/bad-plan.json
kafka-reassign-partitions $AT --list
kafka-producer-perf-test --topic notes --num-records 20 --record-size 1000 --throughput -1 --producer-props bootstrap.servers=$BROKER
kafka-consumer-perf-test $AT --topic notes --messages 22
kafka-consumer-perf-test $AT --topic notes --messages 50 --timeout 2000 --hide-header
kafka-producer-perf-test --topic notes --num-records 1 --record-size 2000000 --throughput -1 --producer-props bootstrap.servers=$BROKER
kafka-producer-perf-test --topic notes --num-records 1 --record-size 2000000 --throughput -1 --producer-props bootstrap.servers=$BROKER max.request.size=3000000
kafka-broker-api-versions $AT
kafka-cluster cluster-id $AT
4.4 kafka-cluster list-endpoints $AT
4.4 kafka-features $AT describe
4.4 kafka-metadata-quorum $AT describe --status
4.4 kafka-metadata-quorum $AT describe --replication
3.9 zookeeper-shell $ZOOKEEPER ls /brokers/ids
3.9 zookeeper-shell $ZOOKEEPER get /brokers/topics/notes/partitions/0/state
3.9 zookeeper-shell $ZOOKEEPER get /absent
kafka-topics $AT --delete --topic web_clicks
kafka-topics $AT --list
`;

export interface Step {
  readonly line: string;
  readonly input: readonly string[];
}

export interface ToolResult {
  readonly status: number;
  readonly out: string;
  readonly err: string;
}

/** Returns the commands that both Kafka and Highwater run, in order. */
export function stepsOf(release: Release): readonly Step[] {
  return SCRIPT.trim()
    .split('\n')
    .flatMap((text) => {
      const [, only = release, line = '', input] = /^(?:(\d\.\d) )?(.*?)(?: <<< (.*))?$/.exec(text) ?? [];
      return only === release ? [{ line, input: input?.split(' ') ?? [] }] : [];
    });
}
