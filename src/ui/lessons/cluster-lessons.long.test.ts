// @vitest-environment dom
import { describe, expect, test } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { inMode } from '../../lessons/modes.ts';
import { REPEATED_MODES } from '../../testing/sweep/seeds.ts';
import { pressKeys } from '../../testing/learners/grid-actions.ts';
import { cell } from '../stage/cluster/cluster-page.test-support.ts';
import { openLesson, textsOf, type LivePage } from './live-page.test-support.tsx';

/** Solves each lesson that opens in Cluster with the controls that its last hint names. */

async function openTask(id: string, mode: ClusterMode, level = 'Cluster'): Promise<LivePage> {
  const page = await openLesson(inMode(required(lessonOf(id), id), mode));
  await page.startTask();
  expect(textsOf('.level-tabs [aria-checked=true]')).toEqual([level]);
  return page;
}

/** Plays until the lesson shows its verdict, and returns the level that is open then. */
async function levelAtVerdict(page: LivePage): Promise<string> {
  await page.untilText('.lesson-verdict', /./);
  return page.state.uiState.level;
}

describe.each(REPEATED_MODES)('in %s mode', (mode) => {
  test('new-broker is solved by adding a broker and moving a replica to it', async () => {
    const page = await openTask('new-broker', mode);
    expect(textsOf('.grid-add')).toEqual(['Broker']);
    await page.click('Add a broker');
    await page.untilText('.goal-reached', 'Broker 3 is registered');
    await pressKeys(
      required(document.querySelector(cell('orders-0', 1)), 'a cell'),
      'm',
      'ArrowRight',
      'ArrowRight',
      'Enter',
    );
    expect(await levelAtVerdict(page)).toBe('cluster');
    // The verdict replays the time before the move.
    await page.untilTexts(cell('orders-0', 3), []);
    while (textsOf('.lesson-remember').length === 0) await page.click('Next');
    await page.untilText(cell('orders-0', 3), /Leader|In sync/);
  });

  test('rolling-upgrade is solved by stopping and restarting each broker from its menu', async () => {
    const page = await openTask('rolling-upgrade', mode);
    for (const id of [1, 2, 3]) {
      await page.click(`Broker ${id}`, /^Stop(?! broker)/);
      await page.untilText(cell('orders-0', id), 'Down');
      await page.click(`Restart broker ${id}`);
      await page.untilText(cell('orders-0', id), /In sync|Leader/);
    }
    expect(await levelAtVerdict(page)).toBe('cluster');
  });

  test('replicas-across-racks is solved from the menu of zone b', async () => {
    const page = await openTask('replicas-across-racks', mode);
    await page.click(/^Zone b/i, /^Power off/);
    expect(await levelAtVerdict(page)).toBe('cluster');
  });

  // Cluster names the cut link, which would give the answer away.
  test('under-replicated-after-restart is solved by restoring the link in the menu of broker 3', async () => {
    const page = await openTask('under-replicated-after-restart', mode, 'Replicas');
    await page.click('Broker 3', 'Network', 'Restore the link to Broker 1');
    expect(await levelAtVerdict(page)).toBe('replicas');
    await page.click('Next');
    await page.untilText('.level-tabs [aria-checked=true]', /Cluster/);
  });

  test('preferred-leaders is solved with the command of its hint', async () => {
    const page = await openTask('preferred-leaders', mode);
    await page.click('Give me a hint', 'Tell me what to press', 'Run');
    expect(await levelAtVerdict(page)).toBe('cluster');
  });
});
