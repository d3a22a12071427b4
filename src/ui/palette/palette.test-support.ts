import { act } from 'react';
import { expect, onTestFinished } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { startPlayground, type Playground } from '../../app/playground.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { View } from '../../projection/view.ts';
import { mountPage } from '../app/mount.tsx';

/** Adds one of each repairable fault and transactional producers to the fixture. */
function withFaults(view: View): View {
  const faults = { freeBytes: 0, failedDirs: [''], slowFactor: 20 };
  const members = view.consumers.map(({ host }) => ({ name: host, kind: 'consumer', configs: {} }) as const);
  return {
    ...view,
    brokers: view.brokers.map((row) =>
      row.host === 'b3' ? { ...row, process: 'paused', disk: { ...row.disk, faults } } : row,
    ),
    links: [{ a: 'b2', b: 'b3', cut: 'both', slow: false }],
    producers: view.producers.map((row, i) => ({ ...row, transactionState: i === 0 ? 'IN_TRANSACTION' : 'READY' })),
    consumers: view.consumers.map((row, i) => ({
      ...row,
      group: 'billing',
      application: { ...row.application, isPaused: i === 0 },
    })),
    configs: {
      ...view.configs,
      clients: [{ name: 'producer-1', kind: 'producer', configs: { 'transactional.id': 't' } }, ...members],
    },
  };
}

export function openFixture(sent: Command[] = []): Playground {
  const inner = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const send = (command: Command): Promise<never> => (sent.push(command), new Promise(() => undefined));
  const playground = startPlayground({ ...inner, send }, { language: 'en', theme: 'dark', level: 'detailed' });
  playground.store.setState(({ view }) => ({ view: withFaults(view) }));
  return playground;
}

/** Simulates the user moving on to something else. */
export function pressAKey(): void {
  window.dispatchEvent(new KeyboardEvent('keydown'));
}

export function typeInto(selector: string, text: string): void {
  const field = document.querySelector(selector);
  Reflect.set(HTMLInputElement.prototype, 'value', text, field);
  field?.dispatchEvent(new Event('input', { bubbles: true }));
}

/**
 * Renders the full page. `offered` lists the palette's results for a query, and `byPalette` runs the first one, or the
 * first that contains `text`.
 */
export async function renderPage(stageHeight = 712) {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
  Object.defineProperty(HTMLElement.prototype, 'clientWidth', { configurable: true, get: () => 1120 });
  Object.defineProperty(HTMLElement.prototype, 'clientHeight', { configurable: true, get: () => stageHeight });
  const playground = openFixture();
  const settle = (action: () => void): Promise<void> =>
    act(async () => (action(), new Promise<void>((resolve) => setTimeout(resolve))));
  const container = document.body.appendChild(document.createElement('div'));
  await settle(() => {
    const unmount = mountPage(container, playground);
    onTestFinished(() => (pressAKey(), act(unmount), container.remove()));
  });
  const options = (): HTMLElement[] => [...document.querySelectorAll<HTMLElement>('.palette [role=option]')];
  const offered = async (wanted: string): Promise<string[]> => {
    pressAKey();
    await settle(() => setUiState(playground.store, { dialog: null }));
    await settle(() => setUiState(playground.store, { dialog: 'palette' }));
    await settle(() => typeInto('.palette input', wanted));
    return options().map((option) => option.textContent);
  };
  const byPalette = async (wanted: string, text = ''): Promise<void> => {
    const at = (await offered(wanted)).findIndex((option) => option.includes(text));
    expect(at).not.toBe(-1);
    await settle(() => options()[at]?.click());
  };
  return { playground, store: playground.store, settle, offered, byPalette };
}
