import { memoize } from '../memoize.ts';
import type { View } from '../view.ts';
import { coordinatorOf, type Coordinator } from './coordinator.ts';
import { laneOf, progressOf, totalLagOf, type Lane } from './lane.ts';
import { readersOf, type Reader } from './readers.ts';
import { shareReadersOf } from './share-readers.ts';

/** A topic with its readers, as the Partitions level draws it. */
export interface TopicSection {
  readonly topic: string;
  readonly role: 'input' | 'output' | null;
  readonly lanes: readonly Lane[];
  /** All readers of a single lane are open if they fit, and otherwise only one is. */
  readonly readers: readonly ShownReader[];
}

export interface ShownReader extends Reader {
  readonly isOpen: boolean;
  /** The total of all partitions that it reads, or null if the lag of any of them is unknown. */
  readonly lag: number | null;
  /** This is set for an open group. */
  readonly coordinator: Coordinator | null;
}

const MAX_OPEN_READERS = 3;

/** Returns the section of a topic, or the input and output of a processor that uses it. Unchanged parts keep their identity. */
export function topicSectionsOf(view: View, topic: string, chosenGroup: string | null): readonly TopicSection[] {
  return sectionsOf(view.run, topic, chosenGroup, view);
}

const sectionsOf = memoize(
  (_run: View['run'], topic: string, chosenGroup: string | null, view: View): readonly TopicSection[] => {
    const piped = view.consumers.find(
      (one) => one.processor !== undefined && [one.topic, one.processor.outputTopic].includes(topic),
    );
    if (piped?.processor === undefined || piped.topic === piped.processor.outputTopic)
      return [sectionOf(view, topic, null, [chosenGroup])];
    return [
      sectionOf(view, piped.topic, 'input', [chosenGroup, piped.group]),
      sectionOf(view, piped.processor.outputTopic, 'output', [chosenGroup]),
    ].filter(({ lanes }) => lanes.length > 0);
  },
);

function sectionOf(
  view: View,
  topic: string,
  role: TopicSection['role'],
  preferred: readonly (string | null)[],
): TopicSection {
  const logs = view.partitions.filter((row) => row.topic === topic).map((row) => laneOf(view, row));
  const shareReaders = shareReadersOf(view, topic);
  const all = [...readersOf(view, topic), ...shareReaders];
  // Each open share group adds a row of states to the lane, and a second row leaves no room below it.
  const opensAll = logs.length === 1 && role !== 'input' && all.length <= MAX_OPEN_READERS && shareReaders.length <= 1;
  const first = preferred.flatMap((wanted) => all.filter(({ id }) => id === wanted))[0] ?? all[0];
  const readers = all.map((reader) => {
    const isOpen = opensAll || reader === first;
    const progress = logs.map((lane) => progressOf(lane, reader));
    // A consumer without a group reads only the partitions that it was given.
    const lag = totalLagOf(progress.filter(({ owner }) => reader.isGroup || owner !== null));
    const keys = logs.map(({ key }) => key);
    return { ...reader, isOpen, lag, coordinator: isOpen && reader.isGroup ? coordinatorOf(view, reader, keys) : null };
  });
  const open = readers.filter(({ isOpen }) => isOpen);
  const lanes = logs.map((lane) => ({ ...lane, progress: open.map((reader) => progressOf(lane, reader)) }));
  return { topic, role, lanes, readers };
}
