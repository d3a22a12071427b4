import { beforeEach, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { startPlayground } from '../../app/playground.ts';
import { fixtureSession } from '../../testing/fixtures/fixture-session.ts';
import type { DisplayEvent } from '../../projection/view.ts';
import { notices } from '../components/notices.ts';
import { sendWithOutcome } from './use-send.ts';

const ID = 7;
const client = 'producer-1';
const refused = {
  type: 'CommandRefused',
  client,
  commandId: ID,
  error: 'IllegalStateException',
  message: 'Not now',
} as const;
const done = { type: 'CommandDone', result: { kind: 'report' }, client, commandId: ID, text: 'It is done' } as const;
const MOVE: Command = { type: 'alterPartitionReassignments', topic: 'orders', partition: 0, replicas: [2, 3] };
const RESET: Command = { type: 'resetOffsets', group: 'billing', topic: 'orders', partition: 0, to: 'earliest' };
const BEGIN: Command = { type: 'beginTransaction', client };

beforeEach(() => notices.setState([], true));

const shown = (): string[] => notices.getState().map(({ kind, text }) => `${kind}: ${text}`);

/** Issues an accepted command and returns helpers that emit events from the run. */
async function given(command: Command) {
  const inner = fixtureSession('failover', { nowMs: () => 0, everyFrame: () => () => undefined });
  const playground = startPlayground(
    { ...inner, send: () => Promise.resolve({ ok: true, commandId: ID }) },
    { language: 'en', theme: 'dark' },
  );
  expect(await sendWithOutcome(playground, [command]).isTaken).toBe(true);
  const { setState } = playground.store;
  return {
    tell: (event: DisplayEvent) =>
      setState(({ view }) => ({
        view: { ...view, events: [...view.events, { id: view.events.length, atUs: 0, host: client, event }] },
      })),
    beginAnew: () => setState(({ view }) => ({ view: { ...view, events: [] } })),
  };
}

test.each<Command>([BEGIN, { type: 'commitTransaction', client }, { type: 'abortTransaction', client }, RESET, MOVE])(
  "shows Kafka's error once when $type is rejected",
  async (command) => {
    const { tell } = await given(command);
    tell({ ...refused, commandId: ID - 1 });
    expect(shown()).toEqual([]);
    tell(refused);
    tell({ ...done, commandId: ID + 1 });
    expect(shown()).toEqual(['refused: IllegalStateException. Not now']);
  },
);

test('shows a success notice for a reassignment but not for a transaction', async () => {
  (await given(BEGIN)).tell(done);
  expect(shown()).toEqual([]);
  (await given(MOVE)).tell(done);
  expect(shown()).toEqual(['done: It is done']);
});

test('ignores a rejection with the same command id in another run', async () => {
  const { tell, beginAnew } = await given(BEGIN);
  beginAnew();
  tell(refused);
  expect(shown()).toEqual([]);
});
