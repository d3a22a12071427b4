import { partitionNumber } from '../../narration/format.ts';
import { isOfTopics, since, RESULT, type ApplicationContext, type Report } from './report.ts';

/** Returns the report on a lost acknowledgment and the producer's retry. */
export function producerReports({ view, topics, strings }: ApplicationContext): readonly Report[] {
  const lost = view.lostAcknowledgment;
  if (lost === null || !isOfTopics(lost.key, topics)) return [];
  const entry = view.events.findLast(({ atUs, event }) => atUs === lost.atUs && event.type === 'FaultTriggered');
  if (entry === undefined) return [];
  const { client, offset, recordCount, duplicateCount, retry } = lost;
  const partition = partitionNumber(lost.key);
  const about = [
    { kind: 'partition', key: lost.key },
    { kind: 'record', key: lost.key, offset },
  ] as const;
  if (retry === null)
    return [
      {
        role: 'cause',
        priority: 'result',
        ...since(entry),
        about,
        headline: strings.ackLost(client),
        detail: strings.ackLostDetail(partition, offset),
      },
    ];
  const text =
    retry.offset === offset
      ? { headline: strings.storedOnce(client, recordCount), detail: strings.storedOnceDetail(partition, offset) }
      : {
          headline: strings.storedTwice(client, Math.max(recordCount, duplicateCount)),
          detail: strings.storedTwiceDetail(partition, offset, retry.offset),
        };
  return [{ ...RESULT, ...since(entry), atUs: retry.atUs, about, ...text }];
}
