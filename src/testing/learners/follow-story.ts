import type { PlaygroundState } from '../../app/store/playground-store.ts';
import type { ClusterImage } from '../../engine/metadata/cluster-image.ts';
import { clusterImage } from '../../engine/world/cluster-image.ts';
import { narratedActionOf } from '../../projection/story/narration/action-reports.ts';
import { isAlarm, type NarrationInput, type Report } from '../../projection/story/narration/report.ts';
import { selectReport } from '../../projection/story/narration/select-report.ts';
import { playFor, type Pace } from '../../projection/story/play-plan.ts';
import { newStory } from '../story-run.ts';
import { StoryLookahead } from '../../runtime/history/story-lookahead.ts';
import { englishReport } from '../english-report.ts';
import { en } from '../../ui/i18n/en.ts';
import { narrationInputOf } from '../../ui/narrator/narration-input.ts';
import type { LearnerPage } from './learner-page.test-support.tsx';
import { check } from './properties.ts';

/** A headline, and for how long Auto showed it. */
export interface ShownHeadline {
  readonly headline: string;
  readonly details: string[];
  wallMs: number;
}

const FRAME_MS = 200;
/** A headline is read at 300 words a minute. */
const MS_PER_WORD = 200;
const MAX_WORDS = 16;
/** This is enough for a session to expire, a broker to restart and catch up, and an admin call to time out. */
const MAX_STORY_US = 130_000_000;
/** The story is followed for this long after its outcome, for the reports of other sources. */
const AFTERMATH_US = 8_000_000;

/**
 * Watches the latest action's story at Auto's pace, and returns its headlines. `look` checks the whole screen, and is
 * called whenever the narrator's text changes. With `isAlone`, nothing else is wrong with the cluster, so the story must
 * also end, be readable throughout, and cover everything that it affected.
 */
export async function followStory(
  page: LearnerPage,
  look: () => Promise<void>,
  { isAlone }: { readonly isAlone: boolean },
): Promise<readonly ShownHeadline[]> {
  const { session, playground } = page;
  const actionUs = playground.store.getState().view.commands.action?.atUs;
  if (actionUs === undefined) return [];
  const before = clusterImage(session.shown.line.replay(actionUs, actionUs));
  const pace = paceOf(page);
  const shown: ShownHeadline[] = [];
  let [atUs, endUs]: [number, number | null] = [session.nowUs, null];
  const isOver = (): boolean =>
    atUs >= (endUs ?? Infinity) + AFTERMATH_US && (!isAlone || shown.slice(-1).every(isReadable));
  while (atUs < actionUs + MAX_STORY_US && !isOver()) {
    const input = inputOf({ ...playground.store.getState(), ...session.peek() });
    const report = selectReport(input);
    const hasEnded = narratedActionOf(input)?.progress.state !== 'waiting';
    endUs = hasEnded ? (endUs ?? atUs) : null;
    checkReport(report, actionUs);
    if (noteHeadline(shown, report)) await look();
    atUs = playFor(pace, 1, atUs, FRAME_MS * 1000);
    session.advance((Math.ceil(atUs) - session.nowUs) / 1000);
  }
  await look();
  if (!isAlone) return shown;
  const story = describeStory(shown);
  check(endUs !== null, 'a story ends', story);
  for (const headline of shown)
    check(isReadable(headline), 'a headline can be read while it is shown', `${headline.headline}\n${story}`);
  // The cluster may have changed during the last frame.
  const { headline, detail } = reportOf({ ...playground.store.getState(), ...session.peek() });
  checkCoverage(before, clusterImage(session.shown.world()), `${story}\n  At the end: ${headline} [${detail}]`);
  return shown;
}

/** Checks that the narrator speaks of an action as soon as it has taken effect. */
export function checkAcknowledged({ playground, container }: LearnerPage, id: string): void {
  const state = playground.store.getState();
  const { headline, role, atUs } = reportOf(state);
  const isOfAction = role !== 'state' && atUs >= (state.view.commands.action?.atUs ?? Infinity);
  const isDrawn = container.querySelector('.narrator h1')?.textContent === headline;
  check(isOfAction && isDrawn, 'the narrator acknowledges an action at once', id);
}

function reportOf(state: PlaygroundState): Report {
  return englishReport(state, inputOf(state));
}

function inputOf(state: PlaygroundState): NarrationInput {
  const { narrator, modes } = en;
  const situation = { ...narrator.situation, ...modes[state.view.run.mode] };
  return { ...narrationInputOf(state), strings: { ...narrator, situation } };
}

function paceOf({ session }: LearnerPage): Pace | null {
  if (session.storyWatch === null) return null;
  const lookahead = new StoryLookahead(newStory(session.shown.line, session.storyWatch), session.shown.world());
  while (lookahead.advance(session.nowUs));
  return { ...lookahead.plan(), maxSpeed: 30 };
}

function wordCount(text: string): number {
  return text.split(' ').length;
}

function isReadable({ headline, wallMs }: ShownHeadline): boolean {
  return wallMs >= wordCount(headline) * MS_PER_WORD;
}

function checkReport(report: Report, actionUs: number): void {
  const { headline, atUs, role } = report;
  const isOfAction = role !== 'state' && atUs >= actionUs;
  check(isOfAction || isAlarm(report), 'a story does not fall back to an older or idle headline', headline);
  check(wordCount(headline) <= MAX_WORDS, 'a headline is short', headline);
}

/** Adds a frame to the headlines. Returns whether the text has changed. */
function noteHeadline(shown: ShownHeadline[], { headline, detail }: Report): boolean {
  const withoutCounts = (text: string | undefined): string | undefined => text?.replaceAll(/\d+/g, '');
  const last = shown.at(-1);
  if (last === undefined || withoutCounts(last.headline) !== withoutCounts(headline)) {
    shown.push({ headline, details: [detail], wallMs: FRAME_MS });
    return true;
  }
  last.wallMs += FRAME_MS;
  if (last.details.at(-1) === detail) return false;
  last.details.push(detail);
  return true;
}

export function describeStory(shown: readonly ShownHeadline[]): string {
  return shown
    .map(({ headline, details, wallMs }) => `  ${wallMs} ms: ${headline} [${details.join(' | ')}]`)
    .join('\n');
}

/** Checks that the story named a new controller, and named or counted each partition whose leader or ISR changed. */
function checkCoverage(before: ClusterImage, after: ClusterImage, story: string): void {
  const property = 'an outcome covers everything that the action affected';
  if (after.controller !== null && after.controller !== before.controller)
    check(
      /is now the (?:active )?controller|took over as the controller/.test(story),
      property,
      `the controller\n${story}`,
    );
  for (const { key, topic, leader, isr } of after.partitions) {
    const old = before.partitions.find((row) => row.key === key);
    if (old === undefined || topic.startsWith('__') || (old.leader === leader && old.isr.length <= isr.length))
      continue;
    check(story.includes(key) || /\d+ partitions/.test(story), property, `${key}\n${story}`);
  }
}
