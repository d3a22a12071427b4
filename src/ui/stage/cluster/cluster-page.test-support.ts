import type { ReactNode } from 'react';
import { expect, onTestFinished } from 'vitest';
import { setUiState } from '../../../app/store/playground-store.ts';
import { required } from '../../../engine/kernel/assert.ts';
import type { Command } from '../../../engine/world/command.ts';
import type { ClusterMode } from '../../../engine/world/scenario.ts';
import { bootedRun, type ClusterName } from '../../../testing/learners/clusters.ts';
import { LearnerPage } from '../../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../../testing/learners/learner-session.ts';

/** Opens Cluster on a real run, by default with two topics on four brokers. */
export async function openCluster(
  mode: ClusterMode = 'kraft',
  cluster: ClusterName = 'spread',
  views?: ReactNode,
  width?: number,
) {
  const page = new LearnerPage(new LearnerSession(bootedRun(cluster, mode).shown), views, width);
  onTestFinished(() => page.close());
  const { container, session, playground } = page;
  const all = (selector: string): HTMLElement[] => [...container.querySelectorAll<HTMLElement>(selector)];
  const find = (selector: string): HTMLElement => required(all(selector)[0], selector);
  const text = (selector: string): string =>
    all(selector)
      .map((one) => one.textContent)
      .join('|');
  const play = async (ms: number): Promise<void> => {
    session.advance(ms);
    await page.draw(ms);
  };
  setUiState(playground.store, { level: 'cluster' });
  await play(0);
  await play(0);
  return {
    store: playground.store,
    all,
    find,
    text,
    play,
    lastCommand: () => session.shown.line.world.commands.at(-1)?.command,
    send: async (...commands: Command[]): Promise<void> => {
      for (const command of commands) expect(await session.api.send(command)).toMatchObject({ ok: true });
    },
    click: async (selector: string): Promise<void> => {
      find(selector).click();
      await play(0);
    },
    /** Plays until an element shows a text. The steps are shorter than a trip through the network. */
    until: async (selector: string, expected: string | RegExp, stepMs = 200): Promise<void> => {
      for (let step = 0; step < 300 && text(selector).match(expected) === null; step++) await play(stepMs);
      expect(text(selector)).toMatch(expected);
    },
  };
}

export function cell(key: string, brokerId: number): string {
  return `[data-replica="${key} ${brokerId}"]`;
}

export function status(key: string): string {
  return `[data-line="${key}"] .row-status`;
}
