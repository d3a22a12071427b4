import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable, Writable } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { CHROMIUM_ARGS } from '../e2e/chromium-args.ts';

/**
 * Chromium without instrumentation. Playwright pauses each new Worker to attach a debugger and tracks request
 * initiators, which with eleven Workers is a large part of the load time. This only navigates and evaluates one
 * expression.
 */
export interface BareBrowser {
  /**
   * Opens an address in a fresh profile, runs `before` ahead of the page's scripts, and returns the value of `asked`.
   */
  readonly visit: <Answer>(
    address: string,
    scripts: { readonly before: string; readonly asked: string },
  ) => Promise<Answer>;
  readonly close: () => Promise<void>;
}

const QUIET = [
  '--headless',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--disable-extensions',
];
/** Long enough for the new window to settle and the previous one to close. */
const SETTLE_MS = 1000;

export function launchBare(executablePath: string): BareBrowser {
  const profile = mkdtempSync(join(tmpdir(), 'highwater-bare-'));
  const browser = spawn(
    executablePath,
    [...CHROMIUM_ARGS, ...QUIET, '--remote-debugging-pipe', `--user-data-dir=${profile}`, 'about:blank'],
    {
      stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'],
    },
  );
  const [, , , input, output] = browser.stdio;
  if (!(input instanceof Writable && output instanceof Readable)) throw new Error('expected two pipes to the browser');
  const call = devTools(input, output);
  return {
    visit: async <Answer>(url: string, { before, asked }: { readonly before: string; readonly asked: string }) => {
      const context = await call<object>('Target.createBrowserContext', {});
      const target = await call<object>('Target.createTarget', { ...context, url: 'about:blank' });
      const { sessionId } = await call<{ sessionId: string }>('Target.attachToTarget', { ...target, flatten: true });
      await call(
        'Emulation.setDeviceMetricsOverride',
        { width: 1440, height: 900, deviceScaleFactor: 1, mobile: false },
        sessionId,
      );
      await call('Page.enable', {}, sessionId);
      await call('Page.addScriptToEvaluateOnNewDocument', { source: before }, sessionId);
      await sleep(SETTLE_MS);
      await call('Page.navigate', { url }, sessionId);
      const { result, exceptionDetails } = await call<{ result: { value: Answer }; exceptionDetails?: object }>(
        'Runtime.evaluate',
        { expression: asked, awaitPromise: true, returnByValue: true },
        sessionId,
      );
      await call('Target.disposeBrowserContext', context);
      if (exceptionDetails !== undefined)
        throw new Error(`the page did not answer: ${JSON.stringify(exceptionDetails)}`);
      return result.value;
    },
    close: async () => {
      await Promise.all([once(browser, 'exit'), call('Browser.close', {})]);
      rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

interface Reply {
  readonly id?: number;
  readonly result?: unknown;
  readonly error?: { readonly message: string };
}

/** A DevTools protocol client over a pair of pipes. Messages are JSON, terminated by a zero byte. */
function devTools(
  input: Writable,
  output: Readable,
): <Result>(method: string, params: object, sessionId?: string) => Promise<Result> {
  const waiting = new Map<number | undefined, (reply: Reply) => void>();
  let [lastId, unread] = [0, ''];
  output.setEncoding('utf8').on('data', (text: string) => {
    const messages = (unread + text).split('\0');
    unread = messages.pop() ?? '';
    for (const reply of messages.map((message) => JSON.parse(message) as Reply)) waiting.get(reply.id)?.(reply);
  });
  output.on('close', () => waiting.forEach((answer) => answer({ error: { message: 'the browser has ended' } })));
  return <Result>(method: string, params: object, sessionId?: string) =>
    new Promise<Result>((resolve, reject) => {
      const id = ++lastId;
      waiting.set(id, ({ result, error }) => {
        waiting.delete(id);
        if (error === undefined) resolve(result as Result);
        else reject(new Error(`${method}: ${error.message}`));
      });
      input.write(`${JSON.stringify({ id, method, params, sessionId })}\0`);
    });
}
