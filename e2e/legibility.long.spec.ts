import { expect, test } from '@playwright/test';
import { sceneLink } from './bundled.ts';
import { expectNoProblems } from './expect-no-problems.ts';
import { installTestFonts } from './fonts.ts';
import { illegibleTexts } from './illegible-texts.ts';
import { holdMachines, loadPage } from './page-actions.ts';
import { DEFAULT_CLUSTER } from './scenes.ts';
import { storyProblems } from './story-problems.ts';
import { waitForFrames } from './wait-for-frames.ts';

/** Tests that ordinary combinations on the stage leave every text legible. */

const SERVING = { event: 'OffsetsCommitted', afterMs: 2000 };
const SEND = {
  type: 'produce',
  client: 'producer-1',
  topic: 'orders',
  partition: 0,
  key: null,
  value: 'hello',
} as const;
const KILL = { type: 'killProcess', machine: 'b1' } as const;

function killedWhileRequestsWait(link: string, afterMs: number): string {
  return sceneLink(link, { event: 'ProcessKilled', afterMs }, [
    { at: SERVING, command: SEND },
    { at: { event: 'RecordsAppended topic=orders brokerId=1', afterMs: 200 }, command: KILL },
  ]);
}

const SCENES: Readonly<Record<string, () => string>> = {
  'requests that die with the leader': () => killedWhileRequestsWait(DEFAULT_CLUSTER, 400),
  'requests that die with the leader, in Cluster': () =>
    killedWhileRequestsWait(`${DEFAULT_CLUSTER}&stage=cluster`, 400),
  'a request that is lost beside the name of a row': () =>
    sceneLink(`${DEFAULT_CLUSTER}&stage=cluster`, { event: 'LinkCut', afterMs: 600 }, [
      { at: SERVING, command: { type: 'cutLink', from: 'producer-1', to: 'b1' } },
      { at: { afterMs: 10 }, command: SEND },
    ]),
  'a sample record that dies with the leader': () =>
    sceneLink(DEFAULT_CLUSTER, { event: 'ProcessKilled', afterMs: 400 }, [
      { at: SERVING, command: { type: 'pauseProcess', machine: 'b2' } },
      { at: { event: 'RecordsAppended topic=orders brokerId=1', afterMs: 200 }, command: KILL },
    ]),
  'two uncommitted records': () =>
    sceneLink(
      DEFAULT_CLUSTER,
      { when: "count('LinkCut') > 0 && logEndOffset('orders-0') >= highWatermark('orders-0') + 2", afterMs: 400 },
      [
        { at: SERVING, command: { type: 'cutLink', from: 'b1', to: 'b2' } },
        { at: { afterMs: 10 }, command: SEND },
        { at: { afterMs: 100 }, command: { ...SEND, value: 'world' } },
      ],
    ),
  'a fourth broker beside a sent message': () =>
    sceneLink(`${DEFAULT_CLUSTER}&stage=partitions`, { when: "offsetOf('orders-0', 'hello') > 0", afterMs: 3000 }, [
      { at: SERVING, command: { type: 'addBroker', brokerId: 4 } },
      { at: { afterMs: 8000 }, command: SEND },
    ]),
  'a message that was read twice': () =>
    sceneLink(`${DEFAULT_CLUSTER}&stage=partitions`, { when: "duplicates(values('orders-0')) > 0", afterMs: 2000 }, [
      {
        at: SERVING,
        command: {
          type: 'alterProducer',
          client: 'producer-1',
          configs: { 'enable.idempotence': 'false' },
          workload: { recordsPerSecond: 0 },
        },
      },
      { at: { afterMs: 6000 }, command: { type: 'injectFault', api: 'Produce', action: 'dropResponse' } },
      { at: { afterMs: 100 }, command: SEND },
    ]),
};

for (const [name, link] of Object.entries(SCENES))
  test(
    `the stage stays legible with ${name}`,
    { tag: name === 'a message that was read twice' ? [] : '@sweep-only' },
    async ({ page }) => {
      await installTestFonts(page);
      await holdMachines(page);
      const address = link();
      for (const [query, width, height, problemsOf] of [
        ['theme=light', 1366, 650, storyProblems],
        ['theme=dark&lang=ko', 1280, 600, illegibleTexts],
        ['theme=dark&lang=ko', 390, 844, illegibleTexts],
      ] as const) {
        await page.setViewportSize({ width, height });
        await loadPage(page, `/?paused&${query}#/1/${address}`);
        await expect(page.locator('.stage-frame[aria-busy=false] .story-messages')).toBeAttached();
        await waitForFrames(page, 4);
        await expectNoProblems(() => problemsOf(page), { message: query, settleMs: 2000 });
      }
    },
  );
