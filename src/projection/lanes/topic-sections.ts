import { memoize } from '../memoize.ts';
import type { View } from '../view.ts';
import { laneOf, progressOf, type Lane } from './lane.ts';
import { readersOf, type Reader } from './readers.ts';
import { shareReadersOf } from './share-readers.ts';

/** A topic with its readers, as the Partitions view draws it. */
export interface TopicSection {
  readonly topic: string;
  readonly role: 'input' | 'output' | null;
  readonly lanes: readonly Lane[];
  /** Groups are drawn below a single lane, all expanded, or beside several lanes with one expanded. */
  readonly placement: 'below' | 'beside';
  readonly readers: readonly ShownReader[];
}

export interface ShownReader extends Reader {
  readonly isOpen: boolean;
  /** Null until the reader has an offset in some partition. */
  readonly lag: number | null;
}

const MAX_READERS_BELOW = 3;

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
  const fitsBelow = all.length <= MAX_READERS_BELOW && shareReaders.length <= 1;
  const placement = logs.length === 1 && role !== 'input' && fitsBelow ? 'below' : 'beside';
  const first = preferred.flatMap((wanted) => all.filter(({ id }) => id === wanted))[0] ?? all[0];
  const readers = all.map((reader) => {
    const lags = logs.flatMap((lane) => progressOf(lane, reader).lag ?? []);
    const lag = lags.length === 0 ? null : lags.reduce((sum, one) => sum + one);
    return { ...reader, isOpen: placement === 'below' || reader === first, lag };
  });
  const open = readers.filter(({ isOpen }) => isOpen);
  const lanes = logs.map((lane) => ({ ...lane, progress: open.map((reader) => progressOf(lane, reader)) }));
  return { topic, role, lanes, placement, readers };
}
