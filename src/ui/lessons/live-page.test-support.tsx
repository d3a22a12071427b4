import { setImmediate } from 'node:timers/promises';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, vi } from 'vitest';
import { startPlayground, type Playground } from '../../app/playground.ts';
import { type BrowserEnvironment, liveSession } from '../../app/session/live-session.ts';
import { pageWorkers } from '../../app/session/page-workers.ts';
import { setUiState, type Preferences } from '../../app/store/playground-store.ts';
import { required } from '../../engine/kernel/assert.ts';
import type { Lesson } from '../../lessons/format/lesson.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { InThreadWorker } from '../../testing/in-thread-worker.test-support.ts';
import { pressKeys } from '../../testing/learners/grid-actions.ts';
import { EmbedPage } from '../app/EmbedPage.tsx';
import { preloadChunks } from '../app/lazy-chunks.ts';
import { openAddress, type OpenedAddress } from '../app/open-address.ts';
import { Page } from '../app/Page.tsx';
import { readPreferences } from '../app/preferences.ts';
import { createFrameLoop } from '../context/frame-loop.ts';
import { PageContext, StringsProvider } from '../context/playground-context.tsx';
import { LogStage, NetworkStage } from '../stage/frame/lazy-chunks.ts';
import { ControllersStage, DiskStage } from '../stage/frame/levels.ts';
import { ScriptPanel } from '../teaching/lazy-chunks.ts';
import { startLesson } from './start-lesson.ts';

await Promise.all([
  preloadChunks(),
  LogStage.load(),
  NetworkStage.load(),
  DiskStage.load(),
  ControllersStage.load(),
  import('../narrator/WithCloseUpReports.tsx'),
  import('../narrator/WithLoadReports.tsx'),
  ScriptPanel.load(),
]);
// happy-dom has null here, where a browser without Web Locks has nothing.
Object.defineProperty(navigator, 'locks', { configurable: true, value: undefined });

const FRAME_MS = 100;
/** A frame passes through the run, the history and React, each in a task of its own. */
const TASKS_PER_FRAME = 6;
/** This only ends a test that hangs. A busy machine can take minutes for a lesson. */
const WAIT_TIMEOUT_MS = 300_000;
const CLOSED = new Error('the page has been closed');
const CONTROLS = 'button, [role^=menuitem], [role=radio], summary, label';

interface Opening {
  readonly address?: OpenedAddress;
  readonly preferences?: Preferences;
  readonly isEmbed?: boolean;
  readonly stageHeight?: number;
}

/** The whole page on the real runtime, whose Workers run in this thread. Time passes only while a test waits. */
export class LivePage {
  readonly playground: Playground;
  /** What the page has added to the browser's history. */
  readonly addresses: (SharedRun | string)[] = [];
  private readonly callbacks = new Map<number, (wallMs: number) => void>();
  private readonly errors: unknown[] = [];
  private readonly unmount: () => void;
  private frameCount = 0;
  private lastHandle = 0;

  constructor({
    address,
    preferences = { language: 'en', theme: 'dark' },
    isEmbed = false,
    stageHeight = 640,
  }: Opening = {}) {
    Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: false });
    Object.defineProperty(HTMLElement.prototype, 'clientWidth', { configurable: true, get: () => 1020 });
    Object.defineProperty(HTMLElement.prototype, 'clientHeight', { configurable: true, get: () => stageHeight });
    vi.stubGlobal('Worker', InThreadWorker);
    this.playground = startInMemory(preferences, {
      link: address?.link ?? null,
      pushAddress: (target) => void this.addresses.push(target),
      frames: {
        request: (callback) => (this.callbacks.set(++this.lastHandle, callback), this.lastHandle),
        cancel: (handle) => void this.callbacks.delete(handle),
      },
    });
    setUiState(this.playground.store, { isBareEmbed: isEmbed });
    address?.begin(this.playground);
    const container = document.body.appendChild(document.createElement('div'));
    const root = createRoot(container, { onCaughtError: (error) => void this.errors.push(error) });
    const frames = createFrameLoop({ nowUs: () => 0, playing: () => false, request: () => 0, cancel: () => undefined });
    root.render(
      <PageContext value={{ playground: this.playground, frames, memoryOnlySinceUs: null }}>
        <StringsProvider>{isEmbed ? <EmbedPage controls="minimal" /> : <Page />}</StringsProvider>
      </PageContext>,
    );
    this.unmount = () => {
      root.unmount();
      container.remove();
      // An open lesson follows the learners' work, which outlives the page.
      setUiState(this.playground.store, { lesson: null });
      this.playground.close();
    };
    onTestFinished(() => this.close());
  }

  close(): void {
    if (this.errors.includes(CLOSED)) return;
    // A test that has timed out must not act on the next test's page.
    this.errors.push(CLOSED);
    this.unmount();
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

  /** Waits until the matching elements are as many as `expected`, and each has its text. */
  async untilTexts(selector: string, expected: readonly (string | RegExp)[]): Promise<void> {
    const matchers = expected.map((one): unknown => (typeof one === 'string' ? one : expect.stringMatching(one)));
    await this.until(() => expect(textsOf(selector)).toEqual(matchers));
  }

  async untilControl(name: string | RegExp): Promise<HTMLElement> {
    return this.until(() => enabledControl(name));
  }

  async untilRunning(): Promise<void> {
    await this.until(() =>
      expect([this.state.phase === 'loading', this.state.status?.host]).toEqual([false, 'workers']),
    );
  }

  /** Clicks each control in turn, once it is enabled. Of several with one name, the last is in the innermost menu. */
  async click(...names: readonly (string | RegExp)[]): Promise<void> {
    for (const name of names) {
      (await this.untilControl(name)).click();
      await this.draw();
    }
  }

  /** Clicks the first element that matches, for what has no name of its own. */
  async clickOn(selector: string): Promise<void> {
    (await this.until(() => required(document.querySelector<HTMLElement>(selector), selector))).click();
    await this.draw();
  }

  /** Presses each key in turn, where the focus is. */
  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) {
      await pressKeys(document.activeElement ?? document.body, key);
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

  /** Enters a value into a field, or into the last one with that label. A list's option is named by its value or its text. */
  async fill(target: string | HTMLElement, value: string): Promise<HTMLElement> {
    const field = typeof target === 'string' ? await this.until(() => fieldOf(target)) : target;
    const option = [...field.querySelectorAll('option')].find(({ textContent }) => textContent === value);
    // React ignores a value that is set through the element's own property.
    Reflect.set(Object.getPrototypeOf(field) as object, 'value', option?.value ?? value, field);
    field.dispatchEvent(new window.Event(field.matches('select') ? 'change' : 'input', { bubbles: true }));
    await this.draw();
    return field;
  }

  /** Returns the link of the dialog that a button opens, and closes that dialog. */
  async linkFrom(button: string): Promise<string> {
    await this.click(button);
    const link = await this.until(() => {
      const { value } = fieldOf('Link');
      expect(value).toContain('#/1/');
      return value;
    });
    await this.click('Close');
    return link;
  }
}

function startInMemory(
  preferences: Preferences,
  browser: Pick<BrowserEnvironment, 'link' | 'pushAddress' | 'frames'>,
): Playground {
  const ignore = (): void => undefined;
  const session = liveSession({
    ...browser,
    persistsRuns: false,
    runId: null,
    loadScenarios: () => Promise.resolve(builtInScenarios),
    preferredMode: () => 'kraft',
    clearLink: ignore,
    fillAddress: ignore,
    rememberRun: ignore,
    takeWorkers: pageWorkers().take,
  });
  const playground = startPlayground(session, preferences);
  playground.session.setSpeed(10);
  return playground;
}

/** Opens an address such as `?paused#/1/first-look`. Its query can pause the run, set preferences and embed the page. */
export async function openLink(address = ''): Promise<LivePage> {
  const url = new URL(address, location.href);
  // A lesson is prepared in a Worker before the page exists.
  vi.stubGlobal('Worker', InThreadWorker);
  const page = new LivePage({
    address: await openAddress(url, url.searchParams),
    preferences: readPreferences(url.search),
    isEmbed: url.searchParams.get('embed') === 'minimal',
  });
  await page.untilRunning();
  return page;
}

export async function openLesson(lesson: Lesson, opening?: Opening): Promise<LivePage> {
  const page = new LivePage(opening);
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

/** Returns the label of each matching element, or else its text. */
export function namesOf(selector: string): string[] {
  return Array.from(document.querySelectorAll(selector), nameOf);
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
