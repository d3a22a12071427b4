import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import { issueCommandNow, newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { orderProducer } from '../../scenario/format/building-blocks.ts';
import { applicationScenario, billingConsumer } from '../../testing/application-run.ts';
import { ProcessingHistory } from './processing-history.ts';
import type { OffsetRange, View } from '../view.ts';
import { seedCount } from '../../testing/sweep/seeds.ts';

const MEMBERS = ['slow', 'quick'] as const;
const ORDERS = { topic: 'orders', partition: 0 } as const;
const member = fc.constantFrom(...MEMBERS);
const position = fc.oneof(fc.nat(150), fc.constantFrom('earliest' as const, 'latest' as const));
const steps = fc.oneof(
  fc
    .tuple(fc.constantFrom('killProcess', 'stopProcess', 'pauseProcess', 'resumeProcess', 'start', 'powerOff'), member)
    .map(([type, machine]): Command[] => [{ type, machine }]),
  member.map((machine): Command[] => [
    { type: 'killProcess', machine },
    { type: 'start', machine },
  ]),
  position.map((to): Command[] => MEMBERS.map((client) => ({ type: 'seek', client, ...ORDERS, to }))),
  fc.nat(30).map((beforeOffset): Command[] => [{ type: 'deleteRecords', ...ORDERS, beforeOffset }]),
  position.map((to): Command[] => [
    ...MEMBERS.map((machine): Command => ({ type: 'stopProcess', machine })),
    { type: 'resetOffsets', group: 'billing', ...ORDERS, to },
    { type: 'start', machine: 'slow' },
  ]),
);
const runs = fc.record({
  commit: fc.constantFrom({}, { commit: 'beforeProcessing' as const }, { commit: 'afterProcessing' as const }),
  isolation: fc.constantFrom('read_committed', 'read_uncommitted'),
  commands: fc.array(steps, { minLength: 3, maxLength: 8 }).map((lists) => lists.flat()),
});

function offsetsIn({ from, end }: OffsetRange): number[] {
  return Array.from({ length: end - from }, (_, i) => from + i);
}

test('agrees with a count of values under random faults, and shows the same past after a seek', async () => {
  const seen = { repeated: 0, skipped: 0 };
  await fc.assert(
    fc.property(runs, ({ commit, isolation, commands }) => {
      const configs = { 'isolation.level': isolation, 'auto.offset.reset': 'earliest' };
      const scenario = applicationScenario({
        producers: [
          {
            name: 'p',
            config: {
              ...orderProducer(3),
              configs: { 'transactional.id': 't' },
              transaction: { recordCount: 5, abortEvery: 3 },
            },
          },
        ],
        consumers: [
          { name: 'slow', config: billingConsumer({ configs, processingMs: 200, failEvery: 30, ...commit }) },
          { name: 'quick', config: billingConsumer({ configs }) },
          // The witness is never disturbed, so it receives exactly the records that the group should.
          { name: 'witness', config: { topic: 'orders', configs, processingMs: 1 } },
        ],
      });
      const values = new Map<number, string>();
      const processed: string[] = [];
      const player = newPlayer(scenario, {
        unchecked: true,
        onTrace: (record, world) => {
          const { event, host } = record;
          history.traced(record, world);
          if (event.type === 'RecordProcessed' && host === 'witness') values.set(event.offset, event.value);
          if (event.type === 'RecordProcessed' && host === 'slow') processed.push(event.value);
          if (event.type === 'RecordsConsumed' && host === 'quick') processed.push(...event.values);
        },
      });
      const history = new ProcessingHistory(player.world);
      const past = new Map<number, View['processing']>();
      const wait = (ms: number): void => {
        playUntil(player, player.world.nowUs / 1000 + ms);
        past.set(player.world.nowUs, history.before(Infinity));
      };
      while (values.size < 30) wait(5000);
      const ending: Command[] = [
        ...MEMBERS.flatMap((machine): Command[] => [
          { type: 'resumeProcess', machine },
          { type: 'start', machine },
        ]),
        { type: 'alterProducer', client: 'p', workload: { recordsPerSecond: 0 } },
      ];
      for (const command of [...commands, ...ending]) if (issueCommandNow(player, command) === null) wait(4300);
      wait(120_000);

      const timesOf = (offset: number): number => processed.filter((value) => value === values.get(offset)).length;
      const repeated = [...values.keys()].filter((offset) => timesOf(offset) > 1);
      const skipped = [...values.keys()].filter((offset) => timesOf(offset) === 0);
      const row = history.before(Infinity)[0]?.partitions[0];
      expect(row).toMatchObject({
        processedCount: new Set(processed).size,
        repeatedCount: repeated.length,
        skippedCount: skipped.length,
      });
      for (const range of row?.repeated ?? [])
        expect(new Set(offsetsIn(range).map(timesOf))).toEqual(new Set([range.times]));
      expect(row?.skipped.flatMap(offsetsIn)).toEqual(skipped);
      while (history.pack());
      for (const [atUs, view] of [...past].reverse().concat([...past])) {
        expect(history.before(atUs)).toEqual(view);
        expect(new ProcessingHistory({ ...player.world, nowUs: atUs }, history).before(Infinity)).toEqual(view);
      }
      seen.repeated += repeated.length;
      seen.skipped += skipped.length;
    }),
    { seed: 1, numRuns: seedCount({ ci: 25, sweep: 60 }), endOnFailure: true },
  );
  expect(Math.min(seen.repeated, seen.skipped)).toBeGreaterThan(50);
});
