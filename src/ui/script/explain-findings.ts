import type { Language } from '../../engine/kernel/language.ts';
import { isUnwritten } from '../../lessons/authoring/draft-text.ts';
import { statedAnswer } from '../../lessons/authoring/edit-prediction.ts';
import { finishedLesson } from '../../lessons/authoring/edit-task.ts';
import { readableText } from '../../lessons/authoring/edit-texts.ts';
import { pathOf } from '../../lessons/authoring/paths.ts';
import type { Finding, Review } from '../../lessons/authoring/review-draft.ts';
import { hasPrediction, hasTask, lessonJson } from '../../lessons/format/lesson-json.ts';
import type { Lesson, ScriptStep } from '../../lessons/format/lesson.ts';
import { parseLesson } from '../../lessons/parse-lesson.ts';
import { textsOf } from '../../lessons/texts.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';

type Strings = PanelDictionary['script'];

/** What the teacher is told before sharing. With an error, there is no link. */
export interface DraftCheck {
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
}

/** These findings make no sentence and no mark false. */
const WARNINGS: ReadonlySet<Finding['kind']> = new Set(['idle', 'setUpRejected', 'moveRejected', 'noAnchor']);
const MAX_QUOTED_CHARS = 90;

export function hasBlankText(step: ScriptStep): boolean {
  return step.kind !== 'action' && [step.text, ...(step.kind === 'question' ? step.answers : [])].some(isUnwritten);
}

/** Names a place such as `task.hints[0]` as its field in the panel is labelled: "Hint 1". */
export function labelOf(place: string, { places, title }: Strings): string {
  const names: Readonly<Record<string, string>> = places;
  const path = pathOf(place.replace('.question', ''));
  const number = path.map(Number).find((one) => !Number.isNaN(one));
  const name = names[path.findLast((key) => Object.hasOwn(names, key)) ?? ''] ?? title;
  return number === undefined ? name : `${name} ${number + 1}`;
}

/** Returns what keeps a draft from being a valid lesson file. */
export function problemsOfForm(draft: Lesson, strings: Strings): readonly string[] {
  const { script = [], title } = draft;
  const required = textsOf(draft).filter(
    ({ place }) => place.startsWith('task.goals') || (place.startsWith('prediction') && hasPrediction(draft)),
  );
  const problems = [
    ...(isUnwritten(title) ? [strings.noTitle] : []),
    ...(script.length === 0 && !hasTask(draft) ? [strings.isEmpty] : []),
    ...script.flatMap((step, i) => (hasBlankText(step) ? [strings.badStep(i + 1)] : [])),
    ...required.flatMap(({ place, words }) =>
      isUnwritten(words) ? `${labelOf(place, strings)}: ${strings.findings.unwritten}` : [],
    ),
  ];
  const parsed = parseLesson(lessonJson(finishedLesson(draft)));
  // A draft's other fields were validated when it was read or edited, so only a text can be at fault.
  return problems.length > 0 || parsed.ok
    ? problems
    : parsed.problems.map(({ place }) => `${labelOf(place, strings)}: ${strings.findings.badText}`);
}

/** Says what each finding means and what to do about it. Texts with the same fault share one message. */
export function explainFindings(draft: Lesson, review: Review, strings: Strings, language: Language): DraftCheck {
  const texts = new Map(textsOf(draft).map((text) => [text.place, readableText(text, language, review.values).trim()]));
  const quote = (place: string): string => {
    const text = texts.get(place) ?? '';
    return strings.quoted(
      labelOf(place, strings),
      text.length > MAX_QUOTED_CHARS ? `${text.slice(0, MAX_QUOTED_CHARS).trim()}…` : text,
    );
  };
  const right = `prediction.answers[${statedAnswer(draft.prediction) ?? review.trueAnswer}]`;
  // A blank text is not shared.
  const findings = review.findings.filter(({ place }) => texts.get(place) !== '');
  const explain = (kind: Finding['kind']): string => {
    if (kind === 'missed' && draft.solution.length === 0) return strings.noSolution;
    const places = findings
      .filter((one) => one.kind === kind)
      .map(({ place }) => (place !== 'prediction' ? place : kind === 'noAnswer' ? 'prediction.question' : right));
    return [strings.findings[kind], ...new Set(places.filter((place) => texts.has(place)).map(quote))].join('\n');
  };
  const kinds = [
    ...new Set([...findings.filter(({ place }) => place === 'prediction'), ...findings].map(({ kind }) => kind)),
  ];
  return {
    errors: kinds.filter((kind) => !WARNINGS.has(kind)).map(explain),
    warnings: kinds.filter((kind) => WARNINGS.has(kind)).map(explain),
  };
}
