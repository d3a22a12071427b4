import type { BrokerId } from '../../kernel/units.ts';
import { usesTopicIds } from '../../protocol/api-versions.ts';
import { baseSequence, producerId, recordCount, storedCrc } from '../../protocol/record-batch.ts';
import type { RequestFrameOf, ResponseFrameOf } from '../../protocol/wire.ts';
import type { ClientTrace } from '../trace.ts';
import { findTopicName, type TopicNames } from './topic-names.ts';

/** Returns an event for each batch that a response acknowledges, so that the invariants cover a real client's records. */
export function acknowledgementsOf(
  request: RequestFrameOf<'Produce'>,
  response: ResponseFrameOf<'Produce'>,
  {
    client,
    nodeId,
    topicNames,
  }: { readonly client: string; readonly nodeId: BrokerId; readonly topicNames: TopicNames },
): ClientTrace[] {
  const events: ClientTrace[] = [];
  const key = usesTopicIds(request) ? 'topicId' : 'name';
  const acks = request.body.acks === 1 ? 1 : -1;
  for (const result of response.body.responses) {
    const topic = key === 'name' ? result.name : findTopicName(topicNames, result.topicId);
    const sent = request.body.topicData.find((one) => one[key] === result[key]);
    for (const { index: partition, errorCode, baseOffset } of result.partitionResponses) {
      const batch = sent?.partitionData.find(({ index }) => index === partition)?.records?.[0];
      if (topic === undefined || batch === undefined || errorCode !== 0 || baseOffset < 0) continue;
      events.push({
        type: 'RecordsAcknowledged',
        client,
        topic,
        partition,
        acks,
        baseOffset,
        recordCount: recordCount(batch),
        values: [],
        nodeId,
        sentCrc: storedCrc(batch),
        sequence: { producerId: producerId(batch), baseSequence: baseSequence(batch) },
      });
    }
  }
  return events;
}
