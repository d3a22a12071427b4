import { expect, test } from 'vitest';
import { issueCommand, newWorld } from '../../engine/world/world.ts';
import { Line } from '../../host/history/line.ts';
import { applyDelta } from '../../projection/apply-delta.ts';
import { EMPTY_VIEW } from '../../projection/view.ts';
import { firstLook } from '../scenarios/first-look.ts';
import type { FromViewPort } from './messages.ts';
import { RunShow } from './show-run.ts';

test('[R10] a branch that is compared after another one has nothing of that one', () => {
  let beside = EMPTY_VIEW;
  const post = (message: FromViewPort): void => {
    if (message.type === 'compared') beside = message.compared === null ? EMPTY_VIEW : applyDelta(beside, message.compared.delta);
  };
  const show = new RunShow({ post, onMessage: () => undefined, close: () => undefined });
  const [cut, whole, open] = [new Line(newWorld(firstLook)), new Line(newWorld(firstLook)), new Line(newWorld(firstLook))];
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
