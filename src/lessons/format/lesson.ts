import type { Command } from '../../engine/world/command.ts';
import type { ClusterSpec, TimedCommand } from '../../engine/world/scenario.ts';
import type { Speed } from '../../runtime/api/session.ts';
import type { SharedLook } from '../../scenario/links/shared-run.ts';

/**
 * A lesson, format 1: a situation on a real cluster, a prediction, something to do, and what came of it. All of it is data. Whatever a text says of the run is
 * an expression (`expression.ts`) that the run itself answers, so that a lesson cannot lie: in texts between braces, `{leader('orders-0')}`.
 */
export interface Lesson {
  readonly format: 1;
  /** Links name it, so it never changes: small letters, digits, single hyphens. */
  readonly id: string;
  readonly title: Words;
  /** What somebody asks who needs this lesson; the map can be read by questions, too. */
  readonly question: Words;
  readonly run: LessonRun;
  /** Where the page looks when the lesson opens. */
  readonly look?: SharedLook;
  /** What the learner sees, before anything moves: one to three sentences. */
  readonly situation: readonly Statement[];
  readonly prediction: Prediction;
  readonly task: Task;
  /** One way to reach the goals, as a teacher shows it and tests play it. */
  readonly solution: readonly Move[];
  /** What happened and why, once the goals are reached: two to five sentences. What does not hold in the learner's own run is not said. */
  readonly explanation: readonly Statement[];
  /** The idea in one sentence, to take home. */
  readonly remember: Words;
  /** What this cluster does more simply than a real one, as far as it matters here; absent: nothing. */
  readonly simplified?: Words;
  /** Where Kafka's documentation treats it: names of sections, configs or KIPs, as text. */
  readonly documentation: readonly string[];
  /** What a real Kafka 3.9.1 cluster did, to be shown beside ours: a recorded timeline by its name. */
  readonly recorded?: string;
  /** Where the clocks of both stand at zero; absent: at the first thing that happened in each. */
  readonly anchor?: Anchor;
  /** A second timeline, where the lesson has two halves. */
  readonly alsoRecorded?: { readonly title: Words; readonly recorded: string; readonly anchor: Anchor };
}

/** The same deed in a recorded timeline and in the learner's run. */
export interface Anchor {
  /** A deed of the recording: `KILL b1`, `start b2`, `electLeaders UNCLEAN`. */
  readonly real: string;
  /** Events as `count()` takes them, one for each way to do it. The first that happens counts. */
  readonly here: readonly string[];
  /** From when on our run is shown, where the deed lies before the opening. */
  readonly sinceMs?: number;
}

export type Words = Readonly<Record<'en' | 'ko', string>>;

export interface LessonRun {
  readonly seed: number;
  readonly cluster: ClusterSpec;
  /** What happens before the lesson opens, and what the cluster does by itself later on. */
  readonly commands: readonly TimedCommand[];
  /** The moment at which the lesson opens, standing still. */
  readonly openMs: number;
  /** Virtual seconds a second while the learner acts; absent: 1. */
  readonly speed?: Speed;
}

/** A sentence or two. */
export interface Statement extends Words {
  /** What must hold for this to be true, asked of the run when it is said. Every statement that depends on the run has one. */
  readonly holds?: string;
  /** In place of `holds`: it is true whatever the run does, of Kafka at large or of the story around the lesson. */
  readonly general?: boolean;
  /** What it is about, marked on the stage. */
  readonly at?: Target;
}

/**
 * A thing on the stage: a machine by its host (`b1`, `zk2`, `producer-1`), `zookeeper`, a partition (`orders-0`), one replica of it (`orders-0@b2`), a group (`group:billing`).
 * It may have expressions: `b{controller()}`.
 */
export type Target = string;

export interface Prediction {
  readonly question: Words;
  /** Three as a rule. Each wrong one is what many people believe. */
  readonly answers: readonly Answer[];
}

export interface Answer extends Words {
  /** When this came true, asked of the run once the goals are reached. In the solution exactly one does. */
  readonly holds: string;
  /** Two sentences for whoever chose it, which point at the stage. */
  readonly reply: Statement;
}

export interface Task extends Words {
  /** One to four. Any way of reaching them counts; doing nothing never does. */
  readonly goals: readonly Goal[];
  /** Goals count one after the other, as listed. */
  readonly inOrder?: boolean;
  /** A nudge, then what to press. The third hint does the next move of the solution. */
  readonly hints: readonly [Words, Words];
}

export interface Goal extends Words {
  /** Once this held, the goal is reached. */
  readonly when: string;
}

/** A command of the solution. Its texts may have expressions between braces: `"machine": "b{leader('orders-0')}"`. */
export interface Move {
  /** It is given when this holds; absent: at once. */
  readonly when?: string;
  /** So much later, in virtual time. */
  readonly afterMs?: number;
  readonly command: Command;
}

/** Lessons of which one leads to the next. */
export interface Chapter {
  readonly id: string;
  readonly title: Words;
  readonly lessons: readonly Lesson[];
}
