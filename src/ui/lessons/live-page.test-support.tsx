import { setImmediate } from 'node:timers/promises';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, vi } from 'vitest';
import { startPlayground, type Playground } from '../../app/playground.ts';
import type { FrameSource } from '../../app/session/frame-scheduler.ts';
import { liveSession } from '../../app/session/live-session.ts';
import { pageWorkers } from '../../app/session/page-workers.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { InThreadWorker } from '../../testing/in-thread-worker.test-support.ts';
import { preloadChunks } from '../app/lazy-chunks.ts';
import { Page } from '../app/Page.tsx';
import { notices } from '../components/notices.ts';
import { createFrameLoop } from '../context/frame-loop.ts';
import { PageContext, StringsProvider } from '../context/playground-context.tsx';
import { LogStage, NetworkStage } from '../stage/frame/lazy-chunks.ts';
import { ScriptPanel } from '../teaching/lazy-chunks.ts';
import { startLesson } from './start-lesson.ts';

await Promise.all([preloadChunks(), LogStage.load(), NetworkStage.load(), ScriptPanel.load()]);

const FRAME_MS = 100;
/** A frame passes through the run, the history and React, each in a task of its own. */
const TASKS_PER_FRAME = 6;
const WAIT_TIMEOUT_MS = 30_000;
const CONTROLS = 'button, [role^=menuitem], [role=radio], summary, label';

/** The whole page on the real runtime, whose Workers run in this thread. Time passes only while a test waits. */
export class LivePage {
  readonly playground: Playground;
  private readonly callbacks = new Map<number, (wallMs: number) => void>();
  private readonly errors: unknown[] = [];
  private frameCount = 0;
  private lastHandle = 0;

  constructor() {
    Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: false });
    Object.defineProperty(HTMLElement.prototype, 'clientWidth', { configurable: true, get: () => 1020 });
    Object.defineProperty(HTMLElement.prototype, 'clientHeight', { configurable: true, get: () => 640 });
    // happy-dom has null here, where a browser without Web Locks has nothing.
    Object.defineProperty(navigator, 'locks', { configurable: true, value: undefined });
    vi.stubGlobal('Worker', InThreadWorker);
    this.playground = startInMemory({
      request: (callback) => (this.callbacks.set(++this.lastHandle, callback), this.lastHandle),
      cancel: (handle) => void this.callbacks.delete(handle),
    });
    const container = document.body.appendChild(document.createElement('div'));
    const root = createRoot(container, { onCaughtError: (error) => void this.errors.push(error) });
    const frames = createFrameLoop({ nowUs: () => 0, playing: () => false, request: () => 0, cancel: () => undefined });
    root.render(
      <PageContext value={{ playground: this.playground, frames, memoryOnlySinceUs: null }}>
        <StringsProvider>
          <Page />
        </StringsProvider>
      </PageContext>,
    );
    onTestFinished(() => {
      // A test that has timed out must not act on the next test's page.
      this.errors.push(new Error('the test has ended'));
      root.unmount();
      container.remove();
      this.playground.close();
      notices.setState([], true);
    });
  }

  get state() {
    return this.playground.store.getState();
  }

  /** Draws one frame, in which a playing run advances by up to a second. */
  async draw(): Promise<void> {
    const due = [...this.callbacks.values()];
    this.callbacks.clear();
    this.frameCount++;
    for (const callback of due) callback(this.frameCount * FRAME_MS);
    for (let i = 0; i < TASKS_PER_FRAME; i++) await setImmediate();
    if (this.errors.length > 0) throw this.errors[0];
    expect(this.state.failure).toBeNull();
  }

  /** Draws frames until `check` passes, and returns its result. */
  async until<T>(check: () => T | Promise<T>): Promise<T> {
    const deadlineMs = Date.now() + WAIT_TIMEOUT_MS;
    for (;;) {
      await this.draw();
      try {
        return await check();
      } catch (error) {
        if (Date.now() > deadlineMs) throw error;
      }
    }
  }

  async untilText(selector: string, expected: string | RegExp): Promise<void> {
    await this.until(() => expect(textsOf(selector).join('|')).toMatch(expected));
  }

  async untilRunning(): Promise<void> {
    await this.until(() =>
      expect([this.state.phase === 'loading', this.state.status?.host]).toEqual([false, 'workers']),
    );
  }

  /** Clicks each control in turn, once it is enabled. Of several with one name, the last is in the innermost menu. */
  async click(...names: readonly (string | RegExp)[]): Promise<void> {
    for (const name of names) {
      (await this.until(() => enabledControl(name))).click();
      await this.draw();
    }
  }

  /** Reads the open lesson up to its task, and gives the first answer to each question. */
  async startTask(): Promise<void> {
    await this.until(() => {
      if (controlsNamed('Restart the task').length > 0) return;
      answerQuestion();
      document.querySelector<HTMLElement>('.lesson-foot .pri')?.click();
      throw new Error('the task has not started');
    });
  }

  /** Enters a value into the last field with that label, as typing or choosing does. */
  async fill(label: string, value: string): Promise<HTMLElement> {
    const field = await this.until(() => fieldOf(label));
    // React ignores a value that is set through the element's own property.
    Reflect.set(Object.getPrototypeOf(field) as object, 'value', value, field);
    field.dispatchEvent(new window.Event(field.matches('select') ? 'change' : 'input', { bubbles: true }));
    await this.draw();
    return field;
  }
}

function startInMemory(frames: FrameSource): Playground {
  const ignore = (): void => undefined;
  const session = liveSession({
    persistsRuns: false,
    link: null,
    runId: null,
    loadScenarios: () => Promise.resolve(builtInScenarios),
    preferredMode: () => 'kraft',
    clearLink: ignore,
    pushAddress: ignore,
    fillAddress: ignore,
    rememberRun: ignore,
    takeWorkers: pageWorkers().take,
    frames,
  });
  const playground = startPlayground(session, { language: 'en', theme: 'dark' });
  playground.session.setSpeed(10);
  return playground;
}

export async function openLesson(lesson: Lesson): Promise<LivePage> {
  const page = new LivePage();
  await startLesson(page.playground, lesson);
  await page.untilRunning();
  return page;
}

/** Chooses the first answer, if the lesson has a question without one. */
export function answerQuestion(): void {
  const answers = [...document.querySelectorAll<HTMLInputElement>('.lesson-answers input')];
  if (!answers.some(({ checked }) => checked)) answers[0]?.click();
}

export function textsOf(selector: string): string[] {
  return Array.from(document.querySelectorAll(selector), (element) => element.textContent);
}

function nameOf(control: Element): string {
  const text = control.matches('[role^=menuitem]') ? (control.querySelector(':scope > span') ?? control) : control;
  return control.getAttribute('aria-label') ?? text.textContent.trim();
}

export function controlsNamed(name: string | RegExp): HTMLElement[] {
  return [...document.querySelectorAll<HTMLElement>(CONTROLS)].filter((control) =>
    typeof name === 'string' ? nameOf(control) === name : name.test(nameOf(control)),
  );
}

function enabledControl(name: string | RegExp): HTMLElement {
  const control = controlsNamed(name).findLast((one) => !one.matches('[disabled], [aria-disabled=true], [hidden]'));
  if (control !== undefined) return control;
  throw new Error(`no enabled control is named ${name}, only: ${controlsNamed(/./).map(nameOf).join(' | ')}`);
}

export function fieldOf(label: string): HTMLInputElement {
  const field = [...document.querySelectorAll<HTMLInputElement>('input, select, textarea')].findLast(
    (one) =>
      (one.getAttribute('aria-label') ?? (one.closest('label') ?? one.labels?.[0])?.firstChild?.textContent) === label,
  );
  if (field === undefined) throw new Error(`no field is labelled ${label}`);
  return field;
}
