import { expect, test } from 'vitest';
import { runnerOf } from '../../engine/world/world-state.ts';
import { issueCommand } from '../../engine/world/world.ts';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { firstLook } from '../../scenario/built-in/first-look.ts';
import { consumerOf } from '../../scenario/format/building-blocks.ts';
import { processOf } from './process-view.ts';

test('a client that was just added is starting, and is off only after a power cut', () => {
  const player = newPlayer(firstLook);
  const status = () => processOf(runnerOf(player.world, 'new') ?? expect.unreachable());
  issueCommand(player.world, { type: 'addConsumer', name: 'new', config: consumerOf('orders') });
  expect(status()).toBe('starting');
  playUntil(player, 1000);
  issueCommand(player.world, { type: 'powerOff', machine: 'new' });
  playUntil(player, 2000);
  expect(status()).toBe('off');
});
