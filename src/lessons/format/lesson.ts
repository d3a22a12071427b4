import type { Command } from '../../engine/world/command.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import type { Speed } from '../../runtime/api/session.ts';
import type { SharedUiState } from '../../scenario/links/shared-run.ts';
import type { CuedScenario, Wait } from '../../scenario/format/cue.ts';
import type { StageLook } from './stage-look.ts';
import type { Subject } from './subjects.ts';
import type { ActionKind } from './action-kinds.ts';
import type { LocalizedText } from '../../engine/kernel/language.ts';
import type { CodeExercise } from './code-exercise.ts';
import type { Production } from './production.ts';
import type { Sense } from './senses.ts';
import type { Concept } from './concepts.ts';

/**
 * A lesson in format 1: a situation on a running cluster, a prediction, a task and an explanation, all as data.
 * Statements about the run are expressions (see `expression.ts`) that are evaluated against it. Texts embed them in
 * braces, as in `{leader('orders-0')}`. A part that a file leaves out is empty here (see `EMPTY_PARTS`).
 */
export interface Lesson {
  readonly format: 1;
  /** Lower-case letters, digits and single hyphens. Links contain the id, so it must not change. */
  readonly id: string;
  readonly title: LocalizedText;
  /** The question that this lesson answers. The course map lists the lesson by it. */
  readonly question: LocalizedText;
  readonly run: LessonRun;
  /** The modes that the learner can choose from. They include the cluster's own, which is the default. */
  readonly modes?: readonly ClusterMode[];
  /** The initial UI state. */
  readonly look?: SharedUiState;
  /** Adds a button for "Try to break it" to the task and the explanation. */
  readonly search?: boolean;
  /** What the stage shows from the first page on. Statements and the task can reveal more. */
  readonly reveals?: readonly Subject[];
  /** What a beginner knows at the start. With it, the page hides every other concept until a statement teaches it. */
  readonly assumes?: readonly Concept[];
  /** The clients whose Java code the Code panel shows. */
  readonly showsCode?: readonly string[];
  /** The meanings that this lesson gives to words with several, which decide the definition that a word opens. */
  readonly senses?: readonly Sense[];
  /** What the learner watches first. It starts at the run's `open`, and the lesson's opening is its end. */
  readonly script?: readonly ScriptStep[];
  /** Makes the lesson a code exercise, which has no script, situation, prediction, task, solution or explanation. */
  readonly code?: CodeExercise;
  /** Makes the lesson an on-call case with this alert. Its seed chooses the cause, and it has none of those parts either. */
  readonly onCall?: AlertName;
  /** One to three sentences that describe the cluster before it runs. */
  readonly situation: readonly Statement[];
  readonly prediction: Prediction;
  readonly task: Task;
  /** One way to reach the goals, used for demonstrations and tests. */
  readonly solution: readonly Move[];
  /** Keeps the page from showing or performing the solution. The file and the link still contain it. */
  readonly hidesSolution?: boolean;
  /**
   * Two to five sentences shown after the goals are reached. Those that do not hold in the learner's run are skipped.
   */
  readonly explanation: readonly Statement[];
  /** The key takeaway in one sentence. */
  readonly remember: LocalizedText;
  readonly production?: Production;
  /** The relevant simplifications compared with a real cluster, if any. */
  readonly simplified?: LocalizedText;
  /** The names of related sections, configs or KIPs in Kafka's documentation. */
  readonly documentation: readonly string[];
  /** The name of a timeline recorded from a real Kafka 3.9.1 cluster, shown for comparison in ZooKeeper mode. */
  readonly recorded?: string;
  /** The action at which both timelines are aligned. Defaults to the first event of each. */
  readonly anchor?: Anchor;
  /** A second recorded timeline, for a lesson in two parts. */
  readonly alsoRecorded?: { readonly title: LocalizedText; readonly recorded: string; readonly anchor: Anchor };
}

export const ALERT_NAMES = ['underReplicated', 'failingSends', 'growingLag', 'wrongOrders'] as const;
export type AlertName = (typeof ALERT_NAMES)[number];

/** Identifies the same action in a recorded timeline and in the learner's run. */
export interface Anchor {
  /** An action in the recording, such as `KILL b1`, `start b2` or `electLeaders UNCLEAN`. */
  readonly real: string;
  /** Event patterns as in `count()`, one per way to perform the action. The first match counts. */
  readonly here: readonly string[];
  /** The time from which the run is shown, if the action precedes the opening. */
  readonly sinceMs?: number;
}

/** The cluster and its script, which can continue after the opening. The lesson opens paused, at `open` or `openMs`. */
export interface LessonRun extends Pick<CuedScenario, 'seed' | 'cluster' | 'cues' | 'commands' | 'open' | 'openMs'> {
  /** The playback speed during the task. Defaults to 1. */
  readonly speed?: Speed;
}

/** When a step of the script happens. The wait begins at the step before it. */
export interface StepTime extends Omit<Wait, 'after'> {
  /** The event in words, for the Script panel. It follows "When". */
  readonly label?: LocalizedText;
}

/** The texts of a script are plain, without expressions. */
export type ScriptStep = ActionStep | CaptionStep | QuestionStep;

export interface ActionStep {
  readonly kind: 'action';
  readonly at: StepTime;
  /** One click can issue several commands, as isolating a machine does. */
  readonly commands: readonly Command[];
}

export interface CaptionStep {
  readonly kind: 'caption';
  readonly at: StepTime;
  readonly text: LocalizedText;
  readonly pauses?: boolean;
  /** Its subject, without expressions. The headline is about that until the next step. */
  readonly target?: Target;
  /** What the stage changes to at this step. */
  readonly look?: StageLook;
}

export interface QuestionStep {
  readonly kind: 'question';
  readonly at: StepTime;
  readonly text: LocalizedText;
  readonly answers: readonly LocalizedText[];
  /** The index of the correct answer. */
  readonly correct: number;
  /** Why that answer is correct. The learner reads it together with the mark. */
  readonly explanation?: LocalizedText;
  /** Its subject, as for a caption. */
  readonly target?: Target;
  /** What the stage changes to at this step. */
  readonly look?: StageLook;
}

/** One or two sentences of a lesson. */
export interface Statement extends LocalizedText {
  /** The condition under which the statement is true. It is required for statements that depend on the run. */
  readonly holds?: string;
  /** Replaces `holds` for a statement that is true of any run, such as one about Kafka in general. */
  readonly general?: boolean;
  /** Limits a statement of the situation or the explanation to one of the lesson's modes. */
  readonly mode?: ClusterMode;
  /** Its subject, which the stage marks. The headline is about that, or is hidden. */
  readonly at?: Target;
  /** What the stage shows from this statement of the situation or the explanation on. */
  readonly reveals?: readonly Subject[];
  /** What the stage changes to at this statement. That of an answer's reply lasts only for the verdict's page. */
  readonly look?: StageLook;
  /** The concepts that this statement introduces, in a lesson with `assumes`. */
  readonly teaches?: readonly Concept[];
  /** The part of the learner's run that the stage replays with this statement of the explanation. */
  readonly replay?: Replay;
}

/** Its times are expressions for seconds since the opening, which are evaluated when the goals have been reached. */
export interface Replay {
  /** Defaults to a few seconds before `until`. */
  readonly from?: string;
  /** The moment that the statement describes, at which the stage stops. */
  readonly until: string;
  /** What must be true at that moment. The lesson's check verifies it. */
  readonly shows?: string;
}

/**
 * An item on the stage: a host (`b1`, `zk2`, `producer-1`), the control plane (`quorum` or `zookeeper`), a partition (`orders-0`), a replica
 * (`orders-0@b2`) or a group (`group:billing`), or a part of one, such as `isr:orders-0` (see `../target.ts`). It may contain expressions, as in `b{controller()}`.
 */
export type Target = string;

export interface Prediction {
  readonly question: LocalizedText;
  /** Usually three answers. Each wrong one is a common misconception. */
  readonly answers: readonly Answer[];
  /** The moment that the question asks about, which the verdict replays. It is for a task that goes on beyond it. */
  readonly replay?: Replay;
  /** The condition of the answer that was right before the lesson was changed. Only the lesson's check reads it. */
  readonly expects?: string;
}

export interface Answer extends LocalizedText {
  /** The condition that makes this answer correct once the goals are reached. Exactly one holds for the solution. */
  readonly holds: string;
  /** Two sentences of feedback that refer to the stage. */
  readonly reply: Statement;
}

export interface Task extends LocalizedText {
  /** One to four goals. Any way of reaching them counts, but doing nothing must not reach them. */
  readonly goals: readonly Goal[];
  /** Mistakes after which the learner should rewind. Each text is shown while its condition holds. */
  readonly deadEnds?: readonly Goal[];
  /** Shows buttons for the solution's actions at once, instead of with the second hint. */
  readonly showsActions?: boolean;
  /** Requires the goals to be reached in order. */
  readonly inOrder?: boolean;
  /** A gentle hint and a concrete one. A third hint performs the next move of the solution. */
  readonly hints: readonly LocalizedText[];
  /** What the learner may do. Without this, anything. */
  readonly allowed?: readonly ActionKind[];
  /** Makes the task a challenge, which counts the learner's moves against this number. */
  readonly par?: number;
  /** What the stage shows from the task on, besides the clients. */
  readonly reveals?: readonly Subject[];
  /** What the stage changes to when the task begins. */
  readonly look?: StageLook;
}

export interface Goal extends LocalizedText {
  /** The goal is reached once this expression has held. */
  readonly when: string;
}

/** One command of the solution. Its strings may contain expressions, as in `"machine": "b{leader('orders-0')}"`. */
export interface Move {
  /** The label of a task button that issues the command. The button is enabled while `when` holds. */
  readonly button?: LocalizedText;
  /** The condition to wait for, if any. */
  readonly when?: string;
  /** An additional delay in virtual time. */
  readonly afterMs?: number;
  readonly command: Command;
}

/** A sequence of related lessons. */
export interface Chapter {
  readonly id: string;
  readonly title: LocalizedText;
  readonly lessons: readonly Lesson[];
  /** The challenge, code exercise or on-call case that ends the chapter. It states only a goal. */
  readonly taskId?: string;
}
