import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { isTaught } from '../../app/store/selectors.ts';
import { storedOffsetsOf } from '../../projection/focus/focus-view.ts';
import { topicSectionsOf } from '../../projection/lanes/topic-sections.ts';
import type { ReportSubject } from '../../projection/story/narration/report-subject.ts';
import { stateReport, type Report } from '../../projection/story/narration/report.ts';
import type { PanelStrings } from '../i18n/panel-strings-en.ts';

/** Describes the plain logs of the first lessons in one sentence. */
export function logReport(state: PlaygroundState, strings: PanelStrings): Report {
  const texts = strings.plainLog.headlines;
  const { view, focus } = state;
  const topics = view.topics.filter(({ internal }) => !internal);
  const partitionCount = topics.reduce((sum, one) => sum + one.partitionCount, 0);
  const answer = view.events.findLast(
    ({ event }) => event.type === 'CommandRefused' || event.type === 'TopicCreated',
  )?.event;
  if (state.uiState.revealed?.dialogs.includes('createTopic') === true && answer?.type === 'CommandRefused')
    return about(texts.rejected(answer.error), { kind: 'partition' });
  if (partitionCount > 1)
    return about(isTaught(state, 'partition') ? texts.topics(topics.length, partitionCount) : '', {
      kind: 'partition',
    });
  const [section] = topicSectionsOf(view, topics[0]?.topic ?? '', null);
  const lane = section?.lanes[0];
  if (lane === undefined || !isTaught(state, 'log')) return stateReport('');
  const [member, progress] = [section?.readers[0]?.members[0], lane.progress[0]];
  if (member !== undefined && typeof progress?.lag === 'number' && isTaught(state, 'lag'))
    return about(
      progress.position === null ? texts.notReading(member.name, progress.lag) : texts.reading(member.name),
      { kind: 'machine', host: member.host },
      { kind: 'lag' },
    );
  const message = focus?.message ?? null;
  if (message === null)
    return about(lane.highWatermark === 0 ? texts.empty : texts.records(lane.highWatermark - lane.logStartOffset), {
      kind: 'partition',
      key: lane.key,
    });
  const [offset] = storedOffsetsOf(message.delivery);
  if (offset === undefined) return stateReport(texts.sending);
  return about(offset === 0 ? texts.first : texts.stored(offset), { kind: 'record', key: lane.key, offset });
}

function about(headline: string, ...subjects: readonly ReportSubject[]): Report {
  return { ...stateReport(headline), about: subjects };
}
