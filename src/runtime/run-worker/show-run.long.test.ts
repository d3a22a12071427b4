import { expect, test, vi } from 'vitest';
import { issueCommand } from '../../engine/world/world.ts';
import { newWorld } from '../../engine/world/new-world.ts';
import { BranchHistory } from '../history/branch-history.ts';
import { applyDelta } from '../../projection/apply-delta.ts';
import { messagesOf } from '../../projection/messages.ts';
import { EMPTY_VIEW } from '../../projection/view.ts';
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
  const page = { view: EMPTY_VIEW, ask: vi.fn<(message: ToViewPort) => void>() };
  const post = (message: FromViewPort): void => {
    if (message.type === 'batch') message.messages.forEach(post);
    if (message.type !== 'delta') return;
    page.view = applyDelta(page.view, message.delta);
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
  return { page, show, play };
}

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
