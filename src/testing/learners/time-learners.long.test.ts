// @vitest-environment dom
import { expect, test } from 'vitest';
import { createPrng, pick } from '../../simulation/prng.ts';
import { controlsNamed, openLink, textsOf, type LivePage } from '../../ui/lessons/live-page.test-support.tsx';
import { firstSeeds } from '../sweep/seeds.ts';

const STEP_COUNT = 16;
const ACTIONS = /^(Kill|Restart) broker \d$/;
const BRANCH_HERE = 'Continue without later actions';
const PLAYBACK = /^(Play|Pause|Next event|Previous event|Back to the present)$/;

/** Draws until the run has carried out the last click, and a few frames more. */
async function settle(page: LivePage, frameCount: number): Promise<void> {
  await page.until(() => expect(page.state.phase).not.toBe('branching'));
  for (let i = 0; i < frameCount; i++) await page.draw();
}

function historyOf({ state: { time } }: LivePage) {
  return { branchCount: time.branches.length, actions: time.userCommands };
}

// These learners use the real session and Workers, which the others replace.
test.each(firstSeeds({ ci: 1, sweep: 12 }))(
  'only an action in the past makes a branch, however learner %i rewinds and plays',
  async (seed) => {
    const prng = createPrng(seed, 'time learner');
    const mode = seed % 2 === 1 ? 'kraft' : 'zookeeper';
    const page = await openLink(`?paused#/1/default-cluster?mode=${mode}&do=34s:killProcess(b1)&t=42s`);
    const taken: string[] = [];
    for (let i = 0; i < STEP_COUNT; i++) {
      const before = historyOf(page);
      const { phase, view } = page.state;
      // A replay could pass the head or the last action between the look and the click.
      const kinds = phase === 'replaying' ? [PLAYBACK] : [PLAYBACK, PLAYBACK, PLAYBACK, ACTIONS, BRANCH_HERE];
      const controls = prng.below(4) === 0 ? [] : controlsNamed(pick(prng, kinds));
      const control = controls.length === 0 ? null : pick(prng, controls);
      const name = control?.getAttribute('aria-label') ?? control?.textContent ?? 'rewind';
      taken.push(name);
      if (control === null) page.playground.session.seekTo(view.nowUs - 1 - prng.below(12_000_000));
      else control.click();
      const isAction = ACTIONS.test(name);
      const branches = phase === 'history' && (isAction || name === BRANCH_HERE);
      const kept = before.actions.filter(({ atUs }) => !branches || atUs < view.nowUs);
      await settle(page, 3 + prng.below(8));
      await page.until(() => {
        const after = historyOf(page);
        expect(after.branchCount, taken.join()).toBe(before.branchCount + Number(branches));
        expect(after.actions.slice(0, isAction ? -1 : undefined), taken.join()).toEqual(kept);
        expect(textsOf('.time .past-bar').length > 0, taken.join()).toBe(page.state.time.mode !== 'live');
        if (name === 'Previous event' && phase === 'history' && view.nowUs > 0)
          expect(page.state.view.nowUs, taken.join()).toBeLessThan(view.nowUs);
      });
    }
  },
);
