import { onTestFinished } from 'vitest';
import { required } from '../../engine/kernel/assert.ts';
import type { ClusterMode } from '../../engine/world/scenario.ts';
import type { BranchView } from '../../runtime/history/branch-view.ts';
import { bootedRun, type ClusterName } from '../../testing/learners/clusters.ts';
import { LearnerPage } from '../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../testing/learners/learner-session.ts';
import { Header } from '../app/Header.tsx';
import { useShortcuts } from '../shortcuts/use-shortcuts.ts';
import { Stage } from '../stage/frame/Stage.tsx';
import { StageMenu } from './StageMenu.tsx';

function StageWithMenus() {
  useShortcuts('whole');
  return (
    <>
      <Header />
      <Stage />
      <StageMenu />
    </>
  );
}

/** Renders the header, the stage and its menus on a real run, which stays paused unless `play` is called. */
export async function openStage(cluster: ClusterName | BranchView = 'default', mode: ClusterMode = 'kraft') {
  const session = new LearnerSession(typeof cluster === 'string' ? bootedRun(cluster, mode).shown : cluster);
  const page = new LearnerPage(session, <StageWithMenus />);
  document.body.append(page.container);
  onTestFinished(() => {
    page.close();
    page.container.remove();
  });
  /** Draws often enough for every queued command to be issued, without moving the run's time. */
  const settle = async (frameCount = 3): Promise<void> => {
    for (let i = 0; i < frameCount; i++) await page.draw(20);
  };
  const play = async (ms: number): Promise<void> => {
    session.advance(ms);
    await settle();
  };
  /** Clicks each control in turn. Of several with the same name, the last is in the innermost menu. */
  const click = async (...names: readonly string[]): Promise<void> => {
    for (const name of names) {
      const control = [...document.querySelectorAll<HTMLElement>(CONTROLS)].findLast((one) => nameOf(one) === name);
      required(control, `a control named ${name}`).click();
      await settle();
    }
  };
  await settle();
  const { playground } = page;
  const { store } = playground;
  return { playground, store, view: () => store.getState().view, settle, play, click };
}

const CONTROLS = 'button:not([hidden]), [role^=menuitem]';

function nameOf(control: Element): string {
  return control.getAttribute('aria-label') ?? (control.querySelector(':scope > span') ?? control).textContent;
}

/** Returns the names of the items in the innermost open menu. */
export function menuItems(): readonly string[] {
  const menu = [...document.querySelectorAll('[role=menu]')].at(-1);
  return Array.from(menu?.querySelectorAll('[role^=menuitem]') ?? [], nameOf);
}
