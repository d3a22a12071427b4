import { expect, test } from 'vitest';
import { newPlayer, playUntil } from '../../runtime/in-process/player.ts';
import { recordsOfReplica } from '../../projection/world-queries.ts';
import { beforeLeaderEpochs } from './before-leader-epochs.ts';
import { scenarioAsChosen } from './chosen-scenario.ts';

test('loses nothing under the same faults with Kafka 3.9 behaviour', () => {
  const player = newPlayer(scenarioAsChosen(beforeLeaderEpochs, { disableLegacyBehaviour: true }));
  playUntil(player, beforeLeaderEpochs.untilMs);
  const logs = [1, 2, 3].map((id) =>
    recordsOfReplica(player.world, id, 'payments-0')?.map((record) => `${record.value}/${record.leaderEpoch}`),
  );
  expect(logs).toEqual([1, 2, 3].map(() => ['m1/0', 'm2/0', 'm3/2']));
  expect(player.checker.checkerState).toMatchObject({ losses: [], violations: [] });
});
