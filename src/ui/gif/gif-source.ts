import type { Playground } from '../../app/playground.ts';
import { timedSteps } from '../../app/script/editor-state.ts';
import { editors } from '../lessons/open-draft.ts';
import { isInvestigating } from '../../app/store/selectors.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import type { MainView } from '../../scenario/links/view-state.ts';
import { stageLookOf, type StageLook } from '../../lessons/format/stage-look.ts';
import type { OpenLesson } from '../../lessons/open-lesson.ts';
import { guideOf } from '../lessons/guide.ts';
import { captionsOf, stepsAsShown, storyRangeOf, type PlayedStep, type TimedCaption, type TimeRange } from './story.ts';

/** What a GIF can be made of. */
export interface GifSource {
  readonly run: SharedRun;
  readonly title: string;
  readonly view: MainView;
  readonly captions: readonly TimedCaption[];
  readonly script: readonly PlayedStep[];
  /** What the stage shows until a step of the script changes the level. */
  readonly firstLook: StageLook;
  readonly story: TimeRange | null;
  /** The latest time that the timeline or the story reaches. */
  readonly endUs: number;
}

/** Returns the open branch and the view on screen, or null if neither the stage nor the flow is shown. */
export async function requestGifSource(playground: Playground): Promise<GifSource | null> {
  const run = await playground.session.requestRun();
  const state = playground.store.getState();
  const shown = document.querySelector('#page :is(.stage-frame, .flow)');
  if (shown === null || isInvestigating(state)) return null;
  const draft = state.uiState.draftStartUs === null ? undefined : editors.getState().editor?.store.getState();
  const script = draft === undefined ? lessonSteps(openLessonOf(playground)) : timedSteps(draft);
  const { title } = draft?.draft ?? run.scenario;
  const story = storyRangeOf(state, script, run.scenario);
  return {
    run: { ...run, scenario: { ...run.scenario, title } },
    title: title[state.preferences.language],
    view: shown.matches('.flow') ? 'flow' : 'stage',
    captions: captionsOf(state, script),
    script,
    firstLook: stageLookOf((draft?.draft ?? openLessonOf(playground)?.lesson)?.look),
    story,
    endUs: Math.max(state.time.mode === 'live' ? run.momentUs : state.time.headUs, story?.untilUs ?? 0),
  };
}

function openLessonOf(playground: Playground): OpenLesson | null {
  return playground.store.getState().uiState.lesson === null ? null : guideOf(playground).store.getState().open;
}

function lessonSteps(open: OpenLesson | null): readonly PlayedStep[] {
  return open === null ? [] : stepsAsShown(open);
}
