import { expect } from 'vitest';
import { lookAt, showLook } from '../../app/lessons/follow-look.ts';
import { paragraphsAt, updateStage } from '../../app/lessons/update-stage.ts';
import { isTimeAdvancing, showsNetwork, showsPlainLogs } from '../../app/store/selectors.ts';
import { required } from '../../engine/kernel/assert.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { openingLookOf, stageLookOf } from '../../lessons/format/stage-look.ts';
import {
  countVisibleSteps,
  currentPhase,
  replayOf,
  replyAt,
  valuesAt,
  type OpenLesson,
} from '../../lessons/open-lesson.ts';
import { resolveTarget } from '../../lessons/target.ts';
import { renderLessonText } from '../../lessons/texts.ts';
import { isAbout, type ReportSubject } from '../../projection/story/narration/report-subject.ts';
import type { Level } from '../../scenario/links/view-state.ts';
import type { Report } from '../../projection/story/narration/report.ts';
import { englishReport } from '../../testing/english-report.ts';
import { pressKeys } from '../../testing/learners/grid-actions.ts';
import { en } from '../i18n/en.ts';
import { panelStringsEn } from '../i18n/panel-strings-en.ts';
import { loadReport } from '../narrator/load-report.ts';
import { logReport } from '../narrator/log-report.ts';
import { narrationInputOf } from '../narrator/narration-input.ts';
import { networkReport } from '../narrator/network-report.ts';
import { guideOf } from './guide.ts';
import { answerQuestion, openLesson, textsOf, type LivePage } from './live-page.test-support.tsx';

/** What the page shows beside one paragraph. */
export interface ShownParagraph {
  /** A path such as `explanation[1]`. */
  readonly place: string;
  readonly target: string | null;
  readonly level: Level;
  readonly headline: string;
  /** The text of the whole drawing, and of each part that is outlined. */
  readonly stage: string;
  readonly outlined: readonly string[];
  readonly problems: readonly string[];
}

/** These subjects are whole cards, which carry the paragraph's number and have no outline. */
const CARDS: ReadonlySet<ReportSubject['kind']> = new Set([
  'machine',
  'controlPlane',
  'partition',
  'group',
  'zone',
  'replica',
]);

/** Solves a lesson with Page Down, and returns what the page shows beside each paragraph and each answer's reply. */
export async function readParagraphs(lesson: Lesson): Promise<readonly ShownParagraph[]> {
  const page = await openLesson(lesson);
  const guide = guideOf(page.playground);
  const current = (): OpenLesson => required(guide.store.getState().open, 'an open lesson');
  const setAnswer = ({ chosen }: OpenLesson): void => guide.store.setState({ open: { ...current(), chosen } });
  const shown = new Map<string, ShownParagraph>();
  if (lesson.script === undefined) await page.until(() => expect(current().values).not.toEqual({}));
  while (textsOf('.lesson-remember').length === 0) {
    const open = current();
    const step = open.steps[open.at];
    if (step?.kind === 'reply' || step?.kind === 'explanation') await untilReplayed(page, open);
    for (const [place, variant] of paragraphsOnPage(page, open)) {
      // The guide marks the reply to its own answer whenever readings arrive, so it must have the answer too.
      setAnswer(variant);
      if (!shown.has(place)) shown.set(place, { place, ...(await readStage(page, variant)) });
      setAnswer(open);
    }
    showLookOfReply(page, open);
    answerQuestion();
    // The task may end while a page is read, and its verdict must not be passed.
    const waitsForPause = currentPhase(open) === 'watching' && isTimeAdvancing(page.state);
    // The key would have to wait for a second at each verdict.
    if (currentPhase(open) === 'after') guide.next();
    else if (current().at === open.at && !waitsForPause) await pressKeys(document.body, 'PageDown');
    await page.draw();
    await page.draw();
  }
  return [...shown.values()];
}

async function untilReplayed(page: LivePage, open: OpenLesson): Promise<void> {
  const step = open.steps[open.at];
  const span = replayOf(open, step?.kind === 'explanation' ? step.text : open.lesson.prediction);
  await page.until(() => {
    expect(isTimeAdvancing(page.state)).toBe(false);
    if (span === null) expect(page.state.time.mode).toBe('live');
    else expect(page.state.view.nowUs).toBe(span.untilUs);
  });
  // Without this button, the past bar would appear and take a row from the stage.
  expect(textsOf('.lesson-replay[aria-current=true]')).toHaveLength(span === null ? 0 : 1);
}

function paragraphsOnPage(page: LivePage, open: OpenLesson): readonly (readonly [string, OpenLesson])[] {
  const step = open.steps[open.at];
  if (step !== undefined && 'text' in step) return [[step.text.place, open]];
  if (step?.kind === 'reply')
    return open.lesson.prediction.answers.map((_, chosen) => [`reply[${chosen}]`, { ...open, chosen }]);
  const index = countVisibleSteps(open, page.state.view.nowUs) - 1;
  const kind = open.lesson.script?.[index]?.kind ?? 'action';
  return step?.kind === 'script' && kind !== 'action' ? [[`script[${index}]`, open]] : [];
}

/** Shows the level that a learner with this answer gets at the verdict. */
function showLookOfReply({ playground, state }: LivePage, open: OpenLesson): void {
  const { lesson, steps, at } = open;
  if (steps[at]?.kind === 'reply' && lesson.prediction.answers.some(({ reply }) => reply.look !== undefined))
    showLook(playground.store, lookAt(open, state.view.nowUs) ?? stageLookOf(openingLookOf(lesson)));
}

async function readStage(page: LivePage, open: OpenLesson): Promise<Omit<ShownParagraph, 'place'>> {
  showLookOfReply(page, open);
  updateStage(page.playground.store, open);
  const { level, comparedSample, comparesFailovers } = page.state.uiState;
  // The history loads the projection of a close-up when it is first needed.
  if (level === 'disk') await page.untilText('.disk-bar', 'Broker');
  if (level === 'producer' && comparedSample === null) await page.untilText('.producer-scene', 'Partitioner');
  if (level === 'controllers') await page.untilText(comparesFailovers ? '.failover' : '.control-scene', /./);
  // The records of another partition take a few frames to arrive.
  for (let i = 0; i < 3; i++) await page.draw();
  const { view } = page.state;
  const { number = 0, target = null } = paragraphsAt(open, view.nowUs).at(-1) ?? {};
  const subjects = (target === null ? null : resolveTarget(target, view))?.subjects ?? [];
  const hasNumber = textsOf(':not(.reader-row) > .lesson-marks .stage-mark').includes(
    number === 0 ? '•' : String(number),
  );
  const hasOutline = textsOf('[data-subject]').length > 0;
  const isCard = subjects.some(({ kind }) => CARDS.has(kind));
  // Disk and Controllers have one card for many subjects, so a number alone does not show what a paragraph is about.
  const needsBoth = level === 'disk' || level === 'controllers';
  const isDrawn = needsBoth ? hasNumber && hasOutline : isCard ? hasNumber : hasOutline;
  return {
    target,
    level,
    headline: textsOf('.narrator h1').join(''),
    stage: textsOf('[data-drawing]').join(''),
    outlined: textsOf('[data-subject]'),
    problems: [
      ...(target === null || isDrawn ? [] : [`${target} is not drawn`]),
      ...headlineProblems(page, subjects),
      ...(target === 'failovers' ? failoverProblems(open) : []),
    ],
  };
}

/** Returns a problem for each figure of the paragraph that the comparison of failovers does not draw. */
function failoverProblems(open: OpenLesson): readonly string[] {
  const step = open.steps[open.at];
  const text = step !== undefined && 'text' in step ? step.text : required(replyAt(open), 'a reply');
  const sentences = renderLessonText(text, 'en', valuesAt(open)) ?? '';
  const drawn = textsOf('.failover :is(h3, .control-figure, dt)').join(' ').replaceAll(',', '').split(' ');
  // A figure with a separator or a fraction is an extrapolation.
  const figures = Array.from(sentences.matchAll(/(?<![\d,.])\d+(?![,.]?\d)/g), ([figure]) => figure);
  return [
    ...(textsOf('.failover').length === 2 ? [] : ['the two failovers are not side by side']),
    ...figures.filter((figure) => !drawn.includes(figure)).map((figure) => `${figure} is not a drawn figure`),
  ];
}

/** Only Cluster names the bottleneck. */
function withLoad(state: LivePage['state'], report: Report): Report {
  return state.uiState.level === 'cluster' ? loadReport(state, report, panelStringsEn.load) : report;
}

/** Returns a problem if the page shows a headline that is not about one of the subjects. */
export function headlineProblems({ state }: LivePage, subjects: readonly ReportSubject[]): readonly string[] {
  const headline = textsOf('.narrator h1').join('');
  const { narrator, modes } = en;
  const strings = { ...narrator, situation: { ...narrator.situation, ...modes[state.view.run.mode] } };
  const input = { ...narrationInputOf(state), subjects, strings };
  const report = showsNetwork(state)
    ? networkReport(state.view, panelStringsEn.network)
    : showsPlainLogs(state)
      ? logReport(state, panelStringsEn)
      : withLoad(state, englishReport(state, input));
  const isOfReport = headline.split(/(?<=\.) /).every((sentence) => report.headline.includes(sentence));
  return headline === '' || (isOfReport && isAbout(report, subjects))
    ? []
    : [`the headline is about something else: ${headline}`];
}
