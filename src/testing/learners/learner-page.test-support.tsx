import { setImmediate } from 'node:timers/promises';
import type { ReactNode } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { startPlayground, type Playground } from '../../app/playground.ts';
import { notices } from '../../ui/components/notices.ts';
import { createFrameLoop } from '../../ui/context/frame-loop.ts';
import { PageContext, StringsProvider } from '../../ui/context/playground-context.tsx';
import { loadStrings } from '../../ui/i18n/dictionary.ts';
import { ClusterHealthStatus } from '../../ui/narrator/ClusterHealthStatus.tsx';
import { Narrator } from '../../ui/narrator/Narrator.tsx';
import { WithCloseUpReports, WithLoadReports } from '../../ui/narrator/WithLevelReports.tsx';
import { Stage } from '../../ui/stage/frame/Stage.tsx';
import type { LearnerSession } from './learner-session.ts';
import { installVirtualTimers } from './virtual-timers.ts';
import {
  ClusterStage,
  ControllersStage,
  DiskStage,
  PartitionsStage,
  ProducerStage,
} from '../../ui/stage/frame/levels.ts';
import * as shareParts from '../../ui/stage/partitions/lazy-share-parts.ts';

const lazyChunks = [
  ClusterStage,
  PartitionsStage,
  DiskStage,
  ProducerStage,
  ControllersStage,
  WithCloseUpReports,
  WithLoadReports,
  ...Object.values(shareParts),
];
await Promise.all([loadStrings('en'), loadStrings('ko'), ...lazyChunks.map((chunk) => chunk.load())]);

/** The components whose output is checked. */
function CheckedViews() {
  return (
    <>
      <Narrator onStartCourse={() => undefined} />
      <ClusterHealthStatus />
      <Stage />
    </>
  );
}

/** A render can start an effect that sets state, and React runs each of these in a task of its own. */
const RENDER_TASKS = 4;

/** The page's own components and store, rendered into a DOM without layout. */
export class LearnerPage {
  readonly session: LearnerSession;
  readonly playground: Playground;
  readonly container = document.createElement('div');
  private readonly timers = installVirtualTimers();
  private readonly errors: unknown[] = [];
  private readonly root: Root;

  constructor(session: LearnerSession, views: ReactNode = <CheckedViews />, width = 1120) {
    Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: false });
    Object.defineProperty(HTMLElement.prototype, 'clientWidth', { configurable: true, get: () => width });
    Object.defineProperty(HTMLElement.prototype, 'clientHeight', { configurable: true, get: () => 480 });
    this.session = session;
    this.playground = startPlayground(session.api, { language: 'en', theme: 'dark' });
    const frames = createFrameLoop({ nowUs: () => 0, playing: () => false, request: () => 0, cancel: () => undefined });
    this.root = createRoot(this.container, { onCaughtError: (error) => void this.errors.push(error) });
    this.root.render(
      <PageContext value={{ playground: this.playground, frames, memoryOnlySinceUs: null }}>
        <StringsProvider>{views}</StringsProvider>
      </PageContext>,
    );
  }

  /** Publishes the displayed time, after `elapsedMs` on the wall clock, and waits until React has drawn it. */
  async draw(elapsedMs = 0): Promise<void> {
    this.session.publish();
    this.timers.advance(elapsedMs);
    for (let i = 0; i < RENDER_TASKS; i++) await setImmediate();
    if (this.errors.length > 0) throw this.errors[0];
  }

  close(): void {
    this.root.unmount();
    this.playground.close();
    this.timers.restore();
    notices.setState([], true);
  }
}
