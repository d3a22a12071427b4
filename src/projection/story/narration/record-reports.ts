import { brokerHost } from '../../../engine/metadata/hosts.ts';
import { partitionsByKey } from '../../lookup.ts';
import { partitionNumber } from '../../narration/format.ts';
import type { StoryMessage, StoryStep, StoryView } from '../story-view.ts';
import type { TraceEvent } from '../../view.ts';
import { messagesSince, type NarrationInput, type Report, type ReportText } from './report.ts';

/**
 * Follows the record that the user sent. Each sentence covers several steps, so that there is time to read it. Replicas
 * reports how the record is committed, and Partitions where it goes and who reads it.
 */
export function recordReports(input: NarrationInput): readonly Report[] {
  const { view, story, stage, strings } = input;
  if (story === null || story.cause === null || story.record?.isMine !== true) return [];
  const { cause, record } = story;
  const key = record.partition;
  const question = key === null ? null : ({ kind: 'highWatermark', key } as const);
  const report = (role: Report['role'], atUs: number, text: ReportText): readonly Report[] => {
    if (cause.type === 'produce') return [{ role, priority: 'summary', atUs, question, ...text }];
    // An outcome stays until a later action has something to report.
    return role === 'outcome' && atUs < cause.atUs ? [{ role, priority: 'earlier', atUs, question, ...text }] : [];
  };
  const messages = messagesSince(story, 0);
  const producer = view.producers.find(({ host }) => host === record.client);
  const sent = messages.flatMap(({ content }) => (content.kind === 'produce' ? content : [])).at(-1) ?? producer;
  if (sent === undefined || lastDecision(story, 'RecordsFailed') !== undefined) return [];
  const acks = sent.acks === -1 ? 'all' : sent.acks;
  const texts = strings.record;
  const [appended, offset] = [lastDecision(story, 'RecordsAppended'), record.offsets.at(-1)];
  if (key === null || appended === undefined || offset === undefined)
    return report('cause', cause.atUs, { headline: texts.sent, detail: texts.sentDetail[acks] });
  // Another leader may not have the record.
  const partition = partitionsByKey(view.partitions).get(key);
  const electedUs = lastDecision(story, 'LeaderElected')?.atUs ?? -1;
  if (partition === undefined || brokerHost(partition.leader ?? -1) !== appended.host || electedUs > appended.atUs)
    return [];
  const read = messages.find(
    (message) =>
      delivers(message, offset) &&
      message.arrivesUs < view.nowUs &&
      view.consumers.some(({ host }) => host === message.client),
  );
  const committed = lastDecision(story, 'HighWatermarkAdvanced');
  const isCommitted = committed !== undefined && committed.atUs >= appended.atUs;
  if (stage === 'partitions')
    return read === undefined
      ? report(isCommitted ? 'outcome' : 'wait', appended.atUs, {
          headline: texts.stored(partitionNumber(key), offset),
          detail: texts.storedDetail,
        })
      : report('outcome', read.arrivesUs, { headline: texts.read(read.client), detail: texts.readDetail });
  if (isCommitted)
    return report('outcome', committed.atUs, {
      headline: partition.isr.length === 1 ? texts.committedAlone : texts.committed,
      detail: texts.committedDetail[acks],
    });
  return report('wait', appended.atUs, { headline: texts.appended, detail: texts.appendedDetail[acks] });
}

function lastDecision(
  { steps }: StoryView,
  type: TraceEvent['type'],
): Extract<StoryStep, { kind: 'decision' }> | undefined {
  return steps.filter((step) => step.kind === 'decision').findLast(({ event }) => event.type === type);
}

/** Returns whether a message is a response with the followed record at this offset. */
function delivers({ content }: StoryMessage, offset: number): boolean {
  return (
    content.kind === 'fetched' && content.records?.shown?.isFollowed === true && content.records.shown.offset === offset
  );
}
