import type { LocalizedText } from '../../engine/kernel/language.ts';
import {
  countVisibleSteps,
  currentPhase,
  replyAt,
  textsAt,
  valuesAt,
  type OpenLesson,
} from '../../lessons/open-lesson.ts';
import { revealedBy } from '../../lessons/revealed.ts';
import { isReady } from '../../lessons/solution.ts';
import { resolveTarget } from '../../lessons/target.ts';
import { renderTarget } from '../../lessons/texts.ts';
import { share } from '../../projection/share.ts';
import { setUiState, type PlaygroundState, type PlaygroundStore, type UiState } from '../store/playground-store.ts';
import { rejectionText } from '../store/rejections.ts';
import { STILL_WATCHING } from './follow-script.ts';

const NOT_YET: LocalizedText = rejectionText('notYet');

/** A paragraph that the stage illustrates. One without a number in the panel has 0, which is drawn as a plain dot. */
interface Paragraph {
  readonly number: number;
  readonly target: string | null;
}

/** Returns the paragraphs that the stage illustrates, the newest last. There are none while the learner acts. */
export function paragraphsAt(open: OpenLesson, nowUs: number): readonly Paragraph[] {
  const phase = currentPhase(open);
  if (phase === 'watching') {
    const step = open.lesson.script?.[countVisibleSteps(open, nowUs) - 1];
    // A caption without a target lets the headline follow the script's actions.
    return step?.kind === 'action' || step?.target === undefined ? [] : [{ number: 0, target: step.target }];
  }
  if (phase === 'doing' || open.actedAt === open.at) return [];
  const reply = open.steps[open.at]?.kind === 'reply' ? replyAt(open) : undefined;
  const paragraphs = [reply, ...textsAt(open)].flatMap((text, number) =>
    text === undefined ? [] : [{ number, target: renderTarget(text, valuesAt(open)) }],
  );
  // The earlier paragraphs of an explanation are about other moments.
  return phase === 'after' ? paragraphs.slice(-1) : paragraphs;
}

/** Marks the paragraphs' targets on the stage, and reveals what the texts so far talk about. */
export function updateStage(store: PlaygroundStore, open: OpenLesson): void {
  const { uiState } = store.getState();
  const { lesson, steps, at } = open;
  const seen = steps
    .slice(0, at + 1)
    .flatMap((step) =>
      'text' in step ? [step.text] : step.kind === 'prediction' ? [{ words: lesson.prediction.question }] : [],
    );
  const commandsRejected = { watching: STILL_WATCHING, before: NOT_YET, doing: null, after: null }[currentPhase(open)];
  const revealed = share(uiState.revealed, revealedBy(lesson, seen, commandsRejected === null));
  if (revealed !== uiState.revealed) setUiState(store, { revealed });
  if (commandsRejected !== uiState.commandsRejected) setUiState(store, { commandsRejected });
  const move = currentPhase(open) === 'doing' ? lesson.solution[open.progress.given] : undefined;
  const awaitsLearner = move !== undefined && isReady(move, open.values);
  if (awaitsLearner !== uiState.awaitsLearner) setUiState(store, { awaitsLearner });
  updateMarks(store, open);
}

/** Finds the paragraphs' targets in the view, and opens the partition, segment or group of the newest. */
export function updateMarks(store: PlaygroundStore, open: OpenLesson): void {
  const state = store.getState();
  const { view, uiState } = state;
  const resolved = paragraphsAt(open, view.nowUs).map(({ number, target }) => ({
    number,
    ...((target === null ? null : resolveTarget(target, view)) ?? { subjects: [], cards: [] }),
  }));
  const marks = resolved.flatMap(({ number, cards }) => cards.map((target) => ({ number, target })));
  const subjects = resolved.at(-1)?.subjects ?? null;
  if (JSON.stringify([marks, subjects]) === JSON.stringify([uiState.marks, uiState.subjects])) return;
  // A narrow stage has no room for every segment.
  const chosenSegment = subjects?.[0]?.offset ?? null;
  setUiState(store, { marks, subjects, chosenSegment, ...choicesFor(marks.at(-1)?.target, state) });
}

function choicesFor(card: UiState['marks'][number]['target'] | undefined, { view }: PlaygroundState): Partial<UiState> {
  if (card?.kind === 'partition') return { chosenPartition: card.key };
  if (card?.kind === 'group') return { chosenGroup: card.groupId };
  const consumer = view.consumers.find(({ host }) => card?.kind === 'machine' && host === card.host);
  const chosenGroup = consumer?.group ?? consumer?.share?.spec.group;
  return chosenGroup === undefined ? {} : { chosenGroup };
}
