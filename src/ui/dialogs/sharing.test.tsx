// @vitest-environment dom
import { act } from 'react';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { startPlayground, type Playground } from '../../app/playground.ts';
import type { Session, SessionListener } from '../../runtime/api/session.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { mountPage } from '../app/mount.tsx';
import { preloadChunks } from '../app/lazy-chunks.ts';

const EVIL = '<img src=x onerror=alert(1)><script>alert(2)</script>';

let unmount = (): void => undefined;

await preloadChunks();

beforeEach(() => {
  Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
});

afterEach(() => {
  act(() => unmount());
  document.body.innerHTML = '';
});

/** Renders the page on a fixture. Share receives `run`, and `opened` collects the runs that Open starts. */
async function pageWith(
  run: Partial<SharedRun>,
): Promise<{ readonly playground: Playground; readonly opened: SharedRun[]; readonly listener: SessionListener }> {
  const inner = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const opened: SharedRun[] = [];
  let heard: SessionListener | null = null;
  const session: Session = {
    ...inner,
    open: (listener) => {
      heard = listener;
      inner.open(listener);
    },
    requestRun: async () => ({ ...(await inner.requestRun()), ...run }),
    openRun: (given) => void opened.push(given),
  };
  const container = document.createElement('div');
  document.body.append(container);
  const playground = startPlayground(session, { language: 'en', theme: 'dark' });
  await act(async () => {
    unmount = mountPage(container, playground);
    await Promise.resolve();
  });
  if (heard === null) throw new Error('expected the session to be opened');
  return { playground, opened, listener: heard };
}

async function show(work: () => void): Promise<string> {
  await act(async () => {
    work();
    await new Promise((resolve) => {
      setTimeout(resolve, 20);
    });
  });
  expect(document.querySelectorAll('img, script, iframe')).toHaveLength(0);
  return document.body.textContent ?? '';
}

test('Share puts the branch and the focused partition into the link', async () => {
  const { playground } = await pageWith({
    branch: { name: EVIL, forkUs: 2_000_000 },
    commands: [{ atUs: 5, command: { type: 'killProcess', machine: EVIL } }],
    script: 'replaced',
  });
  const text = await show(() => setUiState(playground.store, { dialog: 'share', chosenPartition: EVIL }));
  expect(text).not.toContain('trace hash');
  const area = document.querySelector<HTMLTextAreaElement>('.shared-text');
  const link = decodeLink(area?.value.slice(area.value.indexOf('#')) ?? '');
  expect(link).toMatchObject({ ok: true, run: { branch: { name: EVIL }, look: { language: 'en', partition: EVIL } } });
});

test('shows a link’s errors, title, note and skipped commands as plain text', async () => {
  const { listener } = await pageWith({});
  const command = { type: 'killProcess', machine: EVIL } as const;
  const skipped = [{ atUs: 1, command }];
  const refused = await show(() => listener.linkRejected({ position: 3, reason: EVIL }));
  expect(refused).toContain(EVIL);
  const status = {
    playing: false,
    speed: 1,
    reachedSpeed: null,
    host: 'fixture',
    storage: 'memory',
    storageReason: null,
    scenarios: [],
  } as const;
  await show(() => listener.story({ intro: { title: EVIL, note: `Note ${EVIL}` }, captions: [] }));
  const entry = await show(() =>
    listener.opened(status, {
      expectedHash: null,
      actualHash: '1',
      otherEngine: true,
      branch: { name: EVIL, forkUs: 1 },
      skipped,
    }),
  );
  expect(entry).toContain(`Note ${EVIL}`);
  expect(entry).toContain(`Branch “${EVIL}”`);
  expect(entry).toMatch(
    /created with a different engine version.*One command in the link could not be applied and was skipped: killProcess\(<img/,
  );
});

test('explains that a link from another engine version cannot be played', async () => {
  const { listener } = await pageWith({});
  await show(() =>
    listener.failed({ kind: 'otherEngine', where: 'history', message: 'expected an epoch', atUs: 0, replayLink: null }),
  );
  expect(document.querySelector('[role=alert]')?.textContent).toContain(
    'This link was created with a different engine version and cannot be replayed.',
  );
});

test('Share produces an iframe for the same link and view', async () => {
  const { playground } = await pageWith({});
  await show(() => setUiState(playground.store, { dialog: 'share' }));
  const written = (): string => document.querySelector<HTMLTextAreaElement>('.shared-text')?.value ?? '';
  const link = written().slice(written().indexOf('#'));
  await show(() =>
    [...document.querySelectorAll<HTMLElement>('dialog [role=radio]')]
      .find(({ textContent }) => textContent === 'Embed')
      ?.click(),
  );
  const [, address = ''] = /^<iframe src="([^"]+)" width="600" height="400"/.exec(written()) ?? [];
  expect(decodeLink(link).ok).toBe(true);
  expect(new URL(address.replaceAll('&amp;', '&'))).toMatchObject({
    search: '?embed=minimal&pace=auto&theme=dark',
    hash: link,
  });
});

test('previews an imported cluster with its omissions and opens it on request', async () => {
  const { playground, opened } = await pageWith({});
  const given = 'Topic: pay Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1\nhello <b>there</b>';
  const text = await show(() => setUiState(playground.store, { dialog: 'open', given }));
  expect(text).toContain('2 brokers, 1 topic with 1 partition, 1 client, 1 command.');
  expect(text).toContain('Brokers that are not a leader or in any ISR are assumed to be down: 2.');
  expect(text).toContain('Line 2 could not be parsed.');
  await show(() =>
    document.querySelector('dialog form')?.dispatchEvent(new Event('submit', { bubbles: true, cancelable: true })),
  );
  expect(opened).toMatchObject([{ momentUs: 56_000_000, scenario: { name: 'described-cluster' } }]);
});
