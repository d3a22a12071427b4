// @vitest-environment dom
import { expect, test } from 'vitest';
import { decodeLink } from '../../scenario/links/link.ts';
import { en } from '../../ui/i18n/en.ts';
import { keptPromises, playVisit } from './learner.ts';
import { failureReport, shrinkVisit } from './shrink-visit.ts';
import type { Visit } from './visits.ts';

/** A visit to the default cluster, in which each action is followed by a wait. */
function visit(...steps: readonly (readonly [action: string, waitMs: number])[]): Visit {
  return {
    cluster: 'default',
    mode: 'kraft',
    steps: steps.map(([action, waitMs]) => ({ action, waitMs })),
  };
}

test('committed records stay drawn after all brokers are killed, and the advice restores a leader', async () => {
  // The log first grows beyond the records that a tank can show.
  const outage = visit(
    ['send', 40_000],
    ['Broker 1 kill', 3000],
    ['Broker 2 kill', 3000],
    ['Broker 3 kill', 30_000],
    ['orders-0 leader', 0],
    ['orders-0 water', 0],
    ['follow advice', 0],
  );
  const { count } = keptPromises;
  expect(await failureReport(outage)).toBeNull();
  expect(keptPromises.count).toBe(count + 1);
});

test('a stored visit fails if the page no longer offers one of its actions', async () => {
  expect(await playVisit(visit(['Broker 9 kill', 0]))).toMatchObject({ property: 'a stored action is still offered' });
});

test('a false sentence fails, and shrinks to a link with the one action that shows it', async ({ onTestFinished }) => {
  const { leaderIs } = en.narrator.situation;
  const { killedByUser } = leaderIs;
  onTestFinished(() => void (leaderIs.killedByUser = killedByUser));
  leaderIs.killedByUser = (id) => killedByUser(id + 1);
  const failure = await playVisit(visit(['send', 500], ['click Kill broker 1', 1000]));
  const { detail, link } = await shrinkVisit(failure ?? expect.unreachable());
  expect(detail).toContain('You killed broker 2');
  expect(decodeLink(link)).toMatchObject({ run: { commands: [{ command: { type: 'killProcess', machine: 'b1' } }] } });
});

test('a replay is marked truthfully in the Partitions level, and a false badge fails', async ({ onTestFinished }) => {
  const replay: Visit = {
    ...visit(['click Stop consumer-1', 5000], ['reset billing orders-0', 8000], ['click Restart consumer-1', 16_000]),
    stage: 'partitions',
  };
  expect(await failureReport(replay)).toBeNull();
  const { lane } = en.stage.partitions;
  const { badge } = lane;
  onTestFinished(() => void (lane.badge = badge));
  lane.badge = () => badge(3);
  expect(await playVisit(replay)).toMatchObject({ property: 'a badge says how often a record was processed' });
});

test.for([
  [
    'an under-replicated count that is one too low',
    { partitions: (count: number) => `${count - 1} partitions` },
    'under-replicated',
  ],
  [
    'an under-replicated count that is one too high',
    { partitions: (count: number) => `${count + 1} partitions` },
    'under-replicated',
  ],
  [
    'an outage count that is one too low',
    { manyLeaderless: (count: number) => `${count - 1} partitions are unavailable.` },
    'are unavailable',
  ],
  [
    'an outage count that is one too high',
    { manyLeaderless: (count: number) => `${count + 1} partitions are unavailable.` },
    'are unavailable',
  ],
  ['"All replicas are in sync" after a kill', { underReplicated: () => 'All replicas are in sync.' }, 'All replicas'],
])('%s fails', async ([, falseStrings, sentence], { onTestFinished }) => {
  const { health } = en.narrator;
  const original = { ...health };
  onTestFinished(() => void Object.assign(health, original));
  Object.assign(health, falseStrings);
  const failure = await playVisit({ ...visit(['Broker 1 kill', 20_000]), cluster: 'manyPartitions' });
  expect(failure?.detail).toContain(sentence);
});
