import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { isTaught } from '../../app/store/selectors.ts';
import { storedOffsetsOf } from '../../projection/focus/focus-view.ts';
import { topicSectionsOf } from '../../projection/lanes/topic-sections.ts';
import { stateReport, type Report } from '../../projection/story/narration/report.ts';
import type { PanelStrings } from '../i18n/panel-strings-en.ts';

/** Describes the plain logs of the first lessons in one sentence. */
export function logReport(state: PlaygroundState, strings: PanelStrings): Report {
  return stateReport(headlineOf(state, strings.plainLog.headlines));
}

function headlineOf(state: PlaygroundState, texts: PanelStrings['plainLog']['headlines']): string {
  const { view, focus } = state;
  const topics = view.topics.filter(({ internal }) => !internal);
  const partitionCount = topics.reduce((sum, one) => sum + one.partitionCount, 0);
  const answer = view.events.findLast(
    ({ event }) => event.type === 'CommandRefused' || event.type === 'TopicCreated',
  )?.event;
  if (state.uiState.revealed?.dialogs.includes('createTopic') === true && answer?.type === 'CommandRefused')
    return texts.rejected(answer.error);
  if (partitionCount > 1) return isTaught(state, 'partition') ? texts.topics(topics.length, partitionCount) : '';
  const [section] = topicSectionsOf(view, topics[0]?.topic ?? '', null);
  const lane = section?.lanes[0];
  if (lane === undefined || !isTaught(state, 'log')) return '';
  const [member, progress] = [section?.readers[0]?.members[0], lane.progress[0]];
  if (member !== undefined && typeof progress?.lag === 'number' && isTaught(state, 'lag'))
    return progress.position === null ? texts.notReading(member.name, progress.lag) : texts.reading(member.name);
  const message = focus?.message ?? null;
  if (message === null)
    return lane.highWatermark === 0 ? texts.empty : texts.records(lane.highWatermark - lane.logStartOffset);
  const [offset] = storedOffsetsOf(message.delivery);
  if (offset === undefined) return texts.sending;
  return offset === 0 ? texts.first : texts.stored(offset);
}
