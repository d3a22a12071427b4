import type { ReactNode } from 'react';
import { viewChannel } from '../../../app/session/view-channel.ts';
import type { PlaygroundStore } from '../../../app/store/playground-store.ts';
import type { Command } from '../../../engine/world/command.ts';
import type { ClusterMode } from '../../../engine/world/scenario.ts';
import { required } from '../../../engine/kernel/assert.ts';
import type { FromViewPort, ToViewPort } from '../../../runtime/api/messages.ts';
import type { SessionListener } from '../../../runtime/api/session.ts';
import { isPanelMessage } from '../../../runtime/history-worker/panel-messages.ts';
import { watchedPanels } from '../../../runtime/history-worker/watched-panels.ts';
import { bootedRun, type ClusterName } from '../../../testing/learners/clusters.ts';
import { LearnerPage } from '../../../testing/learners/learner-page.test-support.tsx';
import { LearnerSession } from '../../../testing/learners/learner-session.ts';
import { preloadChunks } from '../../app/lazy-chunks.ts';
import { Inspector } from '../frame/Inspector.tsx';
import { InspectorButton } from '../../components/InspectorButton.tsx';

await preloadChunks();

/** A learner's session that also serves the Inspector's subscriptions, with the history Worker's own code. */
class InspectedSession extends LearnerSession {
  /** The names of the subscriptions that are active. */
  readonly watching = new Set<string>();
  private readonly port = {
    onmessage: null as ((event: MessageEvent) => void) | null,
    postMessage: (message: ToViewPort) => this.serve(message),
    close: () => undefined,
  };
  private readonly panels = watchedPanels(
    (message) => this.post(message),
    () => this.shown,
  );
  private lastShown = { branch: this.shown, atUs: 0 };

  constructor(cluster: ClusterName, mode: ClusterMode) {
    super(bootedRun(cluster, mode).shown);
    let listener: SessionListener | null = null;
    const channel = viewChannel({ listener: () => listener, onActivity: () => undefined, looked: () => undefined });
    channel.open(this.port);
    const { presentUs: _, watchFocus: _focus, watchStory: _story, ...served } = channel.asking;
    const base = { ...this.api };
    Object.assign(this.api, served, {
      open: (opened: SessionListener) => base.open((listener = opened)),
      seekTo: (atUs: number) => this.advance((atUs - this.nowUs) / 1000),
    });
  }

  override publish(): void {
    super.publish();
    if (this.lastShown.branch !== this.shown || this.nowUs < this.lastShown.atUs) this.panels.forget();
    this.lastShown = { branch: this.shown, atUs: this.nowUs };
    this.panels.show(this.shown.world());
  }

  private serve(message: ToViewPort): void {
    if (isPanelMessage(message)) {
      if (Object.values(message).includes(null)) this.watching.delete(message.type);
      else if (message.type.startsWith('watch')) this.watching.add(message.type);
      this.panels.take(message, this.shown.world());
    } else if (message.type === 'readLogs') {
      const page = this.shown.recorded.logs.read(message.query, this.shown.world());
      this.post({ type: 'logs', request: message.request, page });
    }
  }

  private post(data: FromViewPort): void {
    queueMicrotask(() => this.port.onmessage?.(new MessageEvent('message', { data })));
  }
}

const INSPECTOR = (
  <>
    <InspectorButton />
    <Inspector />
  </>
);

/** The Inspector, or other components, on a real run and in the document. */
export class InspectorPage extends LearnerPage {
  declare readonly session: InspectedSession;

  constructor(cluster: ClusterName, mode: ClusterMode, views: ReactNode = INSPECTOR) {
    super(new InspectedSession(cluster, mode), views);
    document.body.append(this.container);
  }

  get store(): PlaygroundStore {
    return this.playground.store;
  }

  /** Draws until nested components have subscribed and their sampled values have caught up. */
  async settle(): Promise<void> {
    for (let i = 0; i < 3; i++) await this.draw(2000);
  }

  /** Issues commands, then plays for some time. */
  async play(ms: number, ...commands: readonly Command[]): Promise<void> {
    for (const command of commands) await this.playground.session.send(command);
    this.session.advance(ms);
    await this.settle();
  }

  all(selector: string): HTMLElement[] {
    return [...this.container.querySelectorAll<HTMLElement>(selector)];
  }

  texts(selector: string): string[] {
    return this.all(selector).map(({ textContent }) => textContent.replaceAll(/\s+/g, ' ').trim());
  }

  get heading(): string | undefined {
    return this.texts('.side .subject-picker h2')[0];
  }

  get body(): string {
    return this.texts('.side .tab-panel').join();
  }

  /** Returns the cells of the Overview's first table. */
  get rows(): string[][] {
    const rows = this.all('.overview-table')[0]?.querySelectorAll('tbody tr') ?? [];
    return [...rows].map((row) => [...row.children].map(({ textContent }) => textContent));
  }

  button(name: string): HTMLElement {
    const found = this.all('button').find((one) => (one.getAttribute('aria-label') ?? one.textContent) === name);
    return required(found, `a button named ${name}`);
  }

  async click(name: string): Promise<void> {
    this.button(name).focus();
    this.button(name).click();
    await this.settle();
  }

  /** Returns the last input or list whose label starts with a text. */
  field(label: string): HTMLInputElement {
    const found = (this.all('input, select') as HTMLInputElement[]).findLast((one) =>
      (one.getAttribute('aria-label') ?? one.labels?.[0]?.textContent)?.startsWith(label),
    );
    return required(found, `a field named ${label}`);
  }

  setValue(label: string, value: string): void {
    const field = this.field(label);
    // React ignores a value that is set through the element's own property.
    Reflect.set(Object.getPrototypeOf(field) as object, 'value', value, field);
    field.dispatchEvent(new Event(field.tagName === 'SELECT' ? 'change' : 'input', { bubbles: true }));
  }

  async fill(label: string, value: string): Promise<void> {
    this.setValue(label, value);
    await this.settle();
  }

  override close(): void {
    super.close();
    this.container.remove();
  }
}
