import { expect, test, vi } from 'vitest';
import { issueCommand } from '../../engine/world/world.ts';
import { newWorld } from '../../engine/world/new-world.ts';
import { BranchHistory } from '../history/branch-history.ts';
import { applyDelta } from '../../projection/apply-delta.ts';
import { messagesOf } from '../../projection/messages.ts';
import { EMPTY_VIEW, SENT_BUCKET_US } from '../../projection/view.ts';
import { createTraffic } from '../../app/store/traffic.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import type { FromViewPort, ToViewPort } from '../api/messages.ts';
import { RunPublisher } from '../history-worker/run-publisher.ts';
import { watchedPanels } from '../history-worker/watched-panels.ts';

test('clears the previous compared branch when another is selected', () => {
  let beside = EMPTY_VIEW;
  const post = (message: FromViewPort): void => {
    if (message.type === 'batch') message.messages.forEach(post);
    if (message.type === 'compared')
      beside = message.compared === null ? EMPTY_VIEW : applyDelta(beside, message.compared.delta);
  };
  const show = new RunPublisher({ post, onMessage: () => undefined, close: () => undefined }, watchedPanels);
  const [cut, whole, open] = [
    new BranchHistory(newWorld(firstLook)),
    new BranchHistory(newWorld(firstLook)),
    new BranchHistory(newWorld(firstLook)),
  ];
  issueCommand(cut.world, { type: 'cutLink', from: 'b1', to: 'b2' });
  for (const line of [cut, whole, open]) {
    show.opened(line, null);
    line.run(1_000_000, {});
  }
  show.compared(cut, []);
  expect(beside.links).toHaveLength(1);
  show.compared(whole, []);
  expect(beside.brokers).toHaveLength(3);
  expect(beside.links).toEqual([]);
});

/** Creates a fake page that accumulates the views it receives. */
function watchedShow() {
  const page = { view: EMPTY_VIEW, traffic: createTraffic(), ask: vi.fn<(message: ToViewPort) => void>() };
  const post = (message: FromViewPort): void => {
    if (message.type === 'batch') message.messages.forEach(post);
    if (message.type !== 'delta') return;
    page.view = applyDelta(page.view, message.delta);
    page.traffic.take(message.sent);
  };
  const show = new RunPublisher(
    {
      post,
      onMessage: (listener) => void page.ask.mockImplementation(listener),
      close: () => undefined,
    },
    watchedPanels,
  );
  const play = (line: BranchHistory, untilUs: number): void => {
    line.run(untilUs, { packets: (packets) => show.sent(line.world, packets) });
    page.ask({ type: 'want' });
    show.advanced();
  };
  const swell = (): number[] =>
    Array.from({ length: 20_000_000 / SENT_BUCKET_US }, (_, i) => page.traffic.counts()[i] ?? 0);
  return { page, show, play, swell };
}

test("reports the open branch's message counts regardless of polling frequency", () => {
  const [seldom, often] = [watchedShow(), watchedShow()];
  const [line, twin] = [new BranchHistory(newWorld(firstLook)), new BranchHistory(newWorld(firstLook))];
  seldom.show.opened(line, null);
  seldom.play(line, 20_000_000);
  often.show.opened(twin, null);
  for (let atUs = 100_000; atUs <= 20_000_000; atUs += 100_000) often.play(twin, atUs);
  const whole = seldom.swell();
  expect(whole.filter((count) => count > 0).length).toBeGreaterThan(whole.length / 2);
  expect(often.swell()).toEqual(whole);
  const branch = line.fork(10_000_000);
  seldom.show.opened(branch, line);
  seldom.play(branch, 10_000_000);
  expect(seldom.swell()).toEqual(whole.map((count, i) => (i < whole.length / 2 ? count : 0)));
  seldom.show.opened(line, null);
  seldom.play(line, 20_000_000);
  expect(seldom.swell()).toEqual(whole);
});

test('sends omitted messages as soon as the page subscribes to them', () => {
  const { page, show, play } = watchedShow();
  const line = new BranchHistory(newWorld(firstLook));
  show.opened(line, null);
  page.ask({ type: 'watchMessages', which: 'ofAdmins' });
  play(line, 20_000_000);
  expect(page.view.messages).toEqual([]);
  page.ask({ type: 'watchMessages', which: 'all' });
  expect(page.view.messages).not.toEqual([]);
  expect(page.view.messages).toEqual(messagesOf(line.world).messages);
});
