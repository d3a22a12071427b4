import type { Command } from '../engine/world/command.ts';
import { CLOSE_UPS, type CloseUp } from '../scenario/links/view-state.ts';
import type { Lesson } from './format/lesson.ts';
import type { LessonText } from './texts.ts';
import { SUBJECTS, type Subject } from './format/subjects.ts';
import type { ActionKind } from './format/action-kinds.ts';
import { levelsOf } from './format/stage-look.ts';
import { hasPrediction } from './format/lesson-json.ts';

/** The parts of the stage that a lesson has introduced. */
export interface Revealed extends Readonly<Record<Subject, boolean>> {
  /** The dialogs that the task needs a button for. */
  readonly dialogs: readonly AddDialog[];
  /** Whether the lesson uses the Partitions level. */
  readonly hasLanes: boolean;
  /** The close-ups that it uses. */
  readonly closeUps: readonly CloseUp[];
  /** Whether the task has a use for more partitions, and for more consumers. */
  readonly addsPartitions: boolean;
  readonly addsReaders: boolean;
  /** The concepts that a beginner has met so far, or null if the lesson assumes all. */
  readonly taught: readonly string[] | null;
}

const ADD_DIALOGS = [
  'createTopic',
  'addBroker',
  'addProducer',
  'addConsumer',
] as const satisfies readonly Command['type'][];
type AddDialog = (typeof ADD_DIALOGS)[number];

const MENTIONS: Readonly<Partial<Record<Subject, RegExp>>> = {
  producers: /produc|프로듀서/i,
  consumers: /consum|group|컨슈머|그룹/i,
  controlPlane: /zookeeper|\bzk\d|controller|\bquorum|주키퍼|컨트롤러|쿼럼/i,
  offsets:
    /log end offset|\bLEO\b|(own|its|follower[’']s|broker \S+[’']s) high watermark|which replica[^.]*high watermark/i,
  epochs: /epoch|에포크/i,
  disk: /page cache|flush|segment|checkpoint|페이지 캐시|세그먼트/i,
  elr: /\bELR\b|eligible/i,
};

type SeenText = Pick<LessonText, 'words' | 'at' | 'reveals' | 'teaches'>;

/**
 * Returns what the lesson reveals up to the given texts. Once the task has begun, all clients are shown, because their
 * work is part of the outcome. The lanes of the Partitions level show a producer's work without it.
 */
export function revealedBy(lesson: Lesson, texts: readonly SeenText[], hasTaskBegun: boolean): Revealed {
  const { situation, task, explanation } = lesson;
  const isDeclared = [lesson, ...situation, task, ...explanation].some(({ reveals }) => reveals !== undefined);
  const subjects = new Set<Subject>(
    isDeclared
      ? [lesson, ...texts, ...(hasTaskBegun ? [task] : [])].flatMap(({ reveals = [] }) => reveals)
      : mentionedIn(lesson, texts, hasTaskBegun),
  );
  if (lesson.script !== undefined) subjects.add('producers').add('consumers');
  if (hasTaskBegun) subjects.add('consumers');
  const hasLanes = levelsOf(lesson).includes('partitions');
  if (hasTaskBegun && !hasLanes) subjects.add('producers');
  if (subjects.has('quorum')) subjects.add('controlPlane');
  return {
    ...(Object.fromEntries(SUBJECTS.map((subject) => [subject, subjects.has(subject)])) as Record<Subject, boolean>),
    // A task with rules leaves it to the learner where to look.
    hasLanes: hasLanes || task.allowed !== undefined,
    closeUps: CLOSE_UPS.filter((level) => levelsOf(lesson).includes(level)),
    addsPartitions: hasUseFor(lesson, 'admin', ['createPartitions']),
    addsReaders: hasUseFor(lesson, 'clients', ['addConsumer', 'addShareConsumer', 'addProcessor']),
    taught: lesson.assumes?.concat(texts.flatMap(({ teaches = [] }) => teaches)) ?? null,
    dialogs: hasTaskBegun ? ADD_DIALOGS.filter((type) => needsDialog(lesson, type)) : [],
  };
}

/** Under load, more brokers are one way to solve an open task, even if its own solution takes another. */
function needsDialog(lesson: Lesson, type: AddDialog): boolean {
  return type === 'addBroker' && lesson.run.cluster.hardware !== undefined
    ? hasUseFor(lesson, 'admin', [type])
    : lesson.solution.some(({ command }) => command.type === type);
}

/** A guided lesson needs only the controls of its solution. Any other task gets all that it allows. */
function hasUseFor(lesson: Lesson, kind: ActionKind, types: readonly Command['type'][]): boolean {
  const isGuided = hasPrediction(lesson) || lesson.production !== undefined;
  return (
    lesson.solution.some(({ command }) => types.includes(command.type)) ||
    (!isGuided && (lesson.task.allowed?.includes(kind) ?? true))
  );
}

/** Returns the subjects that the texts mention, for a lesson file that declares none. */
function mentionedIn({ run, task }: Lesson, texts: readonly SeenText[], hasTaskBegun: boolean): readonly Subject[] {
  const taskTexts = hasTaskBegun ? [task, ...task.goals, ...task.hints] : [];
  const all = [...texts.map(({ words, at = '' }) => `${words.en} ${at}`), ...taskTexts.map(({ en }) => en)].join(' ');
  const marked = (['producers', 'consumers'] as const).filter((kind) =>
    run.cluster[kind].some(({ name }) => texts.some(({ at }) => at === name)),
  );
  return [...SUBJECTS.filter((subject) => MENTIONS[subject]?.test(all) === true), ...marked];
}
