import type { Command } from '../engine/world/command.ts';
import type { Lesson } from './format/lesson.ts';
import type { LessonText } from './texts.ts';

/** The parts of the Simple stage that a lesson has introduced. The brokers and their replicas are always shown. */
export interface Revealed {
  readonly producers: boolean;
  readonly consumers: boolean;
  readonly controlPlane: boolean;
  /** Each replica's own log end offset and high watermark. */
  readonly offsets: boolean;
  readonly epochs: boolean;
  /** Segment boundaries and unflushed records. */
  readonly disk: boolean;
  /** The dialogs that the task needs a button for. */
  readonly dialogs: readonly AddDialog[];
}

const ADD_DIALOGS = [
  'createTopic',
  'addBroker',
  'addProducer',
  'addConsumer',
] as const satisfies readonly Command['type'][];
type AddDialog = (typeof ADD_DIALOGS)[number];

const SUBJECTS = {
  producers: /produc/i,
  consumers: /consum|group/i,
  controlPlane: /zookeeper|\bzk\d|controller|\bquorum/i,
  offsets:
    /log end offset|\bLEO\b|(own|its|follower[’']s|broker \S+[’']s) high watermark|which replica[^.]*high watermark/i,
  epochs: /epoch/i,
  disk: /page cache|flush|segment|checkpoint/i,
} as const;

/**
 * Returns what the texts so far talk about. Subjects are recognised in the English text, so that a custom lesson needs
 * no extra fields. Once the task has begun, all clients are shown, because their work is part of the outcome.
 */
export function revealedBy(
  lesson: Lesson,
  texts: readonly Pick<LessonText, 'words' | 'at'>[],
  hasTaskBegun: boolean,
): Revealed {
  const task = hasTaskBegun ? [lesson.task, ...lesson.task.goals, ...lesson.task.hints] : [];
  const all = [...texts.map(({ words, at = '' }) => `${words.en} ${at}`), ...task.map(({ en }) => en)].join(' ');
  const { producers, consumers } = lesson.run.cluster;
  const pointsAt = (clients: readonly { readonly name: string }[]): boolean =>
    texts.some(({ at }) => clients.some(({ name }) => name === at));
  return {
    producers: hasTaskBegun || SUBJECTS.producers.test(all) || pointsAt(producers),
    consumers: hasTaskBegun || SUBJECTS.consumers.test(all) || pointsAt(consumers),
    controlPlane: SUBJECTS.controlPlane.test(all),
    offsets: SUBJECTS.offsets.test(all),
    epochs: SUBJECTS.epochs.test(all),
    disk: SUBJECTS.disk.test(all),
    dialogs: hasTaskBegun
      ? ADD_DIALOGS.filter((type) => lesson.solution.some(({ command }) => command.type === type))
      : [],
  };
}
