// @vitest-environment dom
import { describe, expect, test } from 'vitest';
import type { Command } from '../../../engine/world/command.ts';
import { ControllersPage } from './controllers-page.test-support.ts';

const LABELS = '.story-message.labelled';
const HEADLINE = '.narrator h1';
const MEANWHILE = ['Writes and reads: orders-0', 'New topics, leaders and ISRs'];
const change: Command = { type: 'alterConfig', topic: 'orders', set: { 'retention.ms': '2592000000' } };
const rowsOf = (id: number, look: string): string => `[data-controller="${id}"] .metadata-row${look}`;

describe('with KRaft', () => {
  test('a change is appended, fetched, committed without a dead voter, and applied by the brokers', async () => {
    const page = await ControllersPage.at('standbys');
    await page.click('Kill controller 101');
    await page.wait(6000);
    await page.do(change);
    await page.until(/will be committed once 2 of 3/);
    expect(page.narrator).toContain('nothing waits for controller 101');
    expect(page.texts(rowsOf(102, '.mine.uncommitted'))).toEqual(['53Config of orders']);
    expect(page.texts(`${rowsOf(103, '.mine')}, .needed`)).toEqual(['needs 1 more']);
    const [labels] = await page.until(/Every running broker has fetched it/, LABELS);
    expect(labels).toEqual(['Change a config', 'Fetched53Config', 'Fetch offset 54', 'Committed below 54', 'Response']);
    expect(page.all('.metadata-row.mine.committed')).toHaveLength(2);
    expect(page.texts('[data-metadata-offset]')).toEqual(['53', '53', '53']);
  });

  test('the row of the brokers’ requests does not name a paused broker', async () => {
    const page = await ControllersPage.at('standbys');
    await page.do({ type: 'pauseProcess', machine: 'b3' });
    await page.wait(1000);
    expect(page.texts('.request-rows p')).toContain('Brokers 1, 2');
  });

  test('the standbys time out, split the vote, and then elect one of them', async () => {
    const page = await ControllersPage.at('standbys');
    await page.click('Kill the controller');
    const [labels, timers] = await page.until(/is split/, LABELS, '.controller-role [role=timer]');
    expect(timers).toEqual([4, 3, 2, 1].map((seconds) => `Fetch timeout: ${seconds} s`));
    expect(labels).toEqual([
      'Pre-vote for 101?',
      'Pre-vote for 103?',
      'Pre-vote granted',
      'Vote for 101?',
      'Vote for 103?',
      'Vote rejected',
    ]);
    expect(page.ballots.filter((ballot) => ballot.endsWith('rejected'))).toEqual([
      'vote 103 101 rejected',
      'vote 101 103 rejected',
    ]);
    expect(page.texts('.meanwhile span')).toEqual(MEANWHILE);
    // A repair is not suggested in the middle of an election.
    expect(page.texts('.next-experiment')).toEqual([]);
    await page.until(/Controller 103 won epoch 3 with 2 of 3 votes. It already has the metadata log/);
    expect(page.ballots).toContain('vote 103 101 granted');
    expect(page.texts('[data-role]')).toEqual([expect.stringMatching(/Voted for 103|Standby/), 'Down', 'Active']);
  });

  test('a deposed leader truncates the records that only it has', async () => {
    const page = await ControllersPage.at('diverged');
    expect(page.texts(rowsOf(102, '.diverged'))).toEqual(['53NoOpRecord', '52Config of orders']);
    await page.do(...['c101', 'c103'].map((to): Command => ({ type: 'healLink', from: 'c102', to })));
    const [labels] = await page.until(/Controller 102 truncated 2 records/, LABELS);
    expect(labels).toContain('Epoch 1 ended at 52');
    expect(page.texts('.metadata-mark.struck s')).toEqual(['52–53']);
    await page.wait(3000);
    expect(page.texts(rowsOf(102, '[data-from="52"].committed'))).toEqual(['52Epoch 3 begins']);
  });

  test('a new disk starts from a snapshot, and votes once it has replaced its old disk', async () => {
    const page = await ControllersPage.at('snapshot');
    expect(page.texts('.metadata-summary.snapshot')).toEqual(['Snapshot of 0–51']);
    expect(page.texts('[data-role]')).toEqual(['Observer', 'Active', 'Standby']);
    await page.do({ type: 'removeRaftVoter', controllerId: 101 });
    await page.wait(5000);
    expect(page.all('[data-post]')).toHaveLength(2);
    await page.do({ type: 'addRaftVoter', controllerId: 101, host: 'c101' });
    await page.wait(8000);
    expect(page.texts('[data-role]')).toEqual(['Standby', 'Active', 'Standby']);
  });

  test('without a quorum a change stays above the high watermark, and the partition still works', async () => {
    const page = await ControllersPage.at('noQuorum');
    expect(page.narrator).toContain('There is no quorum, which needs 2 of 3 controllers.');
    expect(page.texts('.metadata-row.mine.uncommitted')).toEqual(['52Config of orders']);
    expect(page.texts('.meanwhile span')).toEqual(MEANWHILE);
    await page.click('Kill controller 102');
    await page.do({ type: 'killProcess', machine: 'b2' });
    expect(page.texts('.meanwhile .bad')).toContain('Writes with acks=all: orders-0');
    await page.do({ type: 'killProcess', machine: 'b1' }, { type: 'killProcess', machine: 'b3' });
    expect(page.texts('.meanwhile .bad')).toContain('Any write or read: orders-0');
  });

  test.each([
    ['oneVoter', 1, '1 of 1', 3],
    ['fiveVoters', 5, '3 of 5', 4],
    ['combined', 3, '2 of 3', 0],
  ] as const)('%s has a log for each controller, and its own majority', async (frame, count, majority, observers) => {
    const page = await ControllersPage.at(frame);
    expect(page.all('[data-controller]')).toHaveLength(count);
    expect(page.texts('.quorum-watermark')).toEqual([expect.stringContaining(`A majority (${majority})`)]);
    expect(page.all('[data-observer]')).toHaveLength(observers);
    expect(page.all('.metadata-row.mine')).not.toEqual([]);
  });

  test('another level offers the controllers when one of them fails', async () => {
    const page = await ControllersPage.at('vote', 'replicas');
    await page.click('Show the controllers');
    expect(page.texts('[data-role]')).toContain('Candidate');
  });
});

describe('with ZooKeeper', () => {
  test('a session expires, a watch fires, and the controller elects from the stored ISR', async () => {
    const page = await ControllersPage.at('sessions');
    expect(page.texts('[data-session]')).toEqual(['Expires in 4 s', 'Session', 'Session']);
    const [writes] = await page.until(/Broker 1’s session expired/, '.pending-write');
    expect(writes).toContain('Acknowledged by 1 of 3, needs 2');
    expect(page.texts('.znode.deleted .path')).toEqual(['/brokers/ids/1']);
    const [labels, watches, leaders, steps] = await page.until(
      /tells the brokers/,
      LABELS,
      '.ids .watches',
      '.znode.state .value',
      '[data-step=active]',
    );
    expect(labels?.filter((label) => /^(Watch|Read|Write leader|LeaderAndIsr)/.test(label))).toEqual([
      'Watch: /brokers/ids changed',
      'Read /brokers/ids',
      'Write leader 2, ISR [2,3]',
      'LeaderAndIsr · leader 2, ISR [2,3]',
    ]);
    expect(watches).toContain('Watch fired: broker 3');
    expect(leaders).toEqual(['"leader": 1 is down', '"leader": 2 ']);
    expect(steps).toEqual(['1Read the live brokers', '2Write leader and ISR', '3Send LeaderAndIsr']);
  });

  test('brokers race for /controller, and the winner loads the state', async () => {
    const page = await ControllersPage.at('race');
    const [labels, headlines, reads] = await page.until(/writes each/, LABELS, HEADLINE, '.work-progress > span');
    expect(labels?.slice(0, 3)).toEqual(['Create /controller', 'Created', 'Too late: NODEEXISTS']);
    expect(headlines?.slice(0, 3)).toEqual([
      'Brokers 1 and 2 race to create /controller.',
      'Broker 2 created /controller first.',
      'The new controller, broker 2, loads the cluster’s state.',
    ]);
    expect(reads?.slice(0, 3)).toEqual(['0 of 15 reads', '5 of 15 reads', '6 of 15 reads']);
    expect(page.texts('.znode.epoch, [data-znode="/controller"] .value')).toEqual([
      '/controller_epoch: 2',
      '"brokerid": 2',
    ]);
  });

  test('a broker rejects the epoch of an old controller', async () => {
    const page = await ControllersPage.at('oldEpoch');
    expect(page.narrator).toContain('Broker 3 rejected a request from the old controller, broker 1.');
    expect(page.texts(LABELS)).toEqual(['Rejected: STALE_CONTROLLER_EPOCH']);
    expect(page.texts('[data-broker] .role-chip')).toEqual(['Replaced', 'Controller']);
  });

  test('a minority of the ensemble writes nothing, and the partition still works', async () => {
    const page = await ControllersPage.at('noEnsemble');
    expect(page.texts('.ensemble-head p')).toEqual(['No majority, so no writes']);
    expect(page.texts('.meanwhile span')).toEqual(MEANWHILE);
  });

  test('the narrator reports no watch notification when all brokers are dead', async () => {
    const page = await ControllersPage.at('sessions');
    await page.do(...['b1', 'b2', 'b3'].map((machine) => ({ type: 'killProcess', machine }) as const));
    await page.wait(26_000);
    expect(page.texts('.znode.deleted').join()).toContain('/controller');
    expect(page.narrator).not.toContain('A watch tells');
  });

  test('a failover with more partitions has more reads and a longer bar', async () => {
    const page = await ControllersPage.at('failovers');
    expect(page.texts('.failover :is(h3, dt)')).toEqual([
      '6 partitions',
      'Loaded the state with 15 reads',
      'Updated the ISRs and elected 1 leader',
      '66 partitions',
      'Loaded the state with 76 reads',
      'Updated the ISRs and elected 22 leaders',
    ]);
    const [small = 0, large = 0] = page.all('.failover-bar > .load').map(({ style }) => parseFloat(style.width));
    expect(large).toBeGreaterThan(2 * small);
    await page.click('Back to the controllers');
    await page.click('Compare the failovers');
    expect(page.all('.failover')).toHaveLength(2);
  });
});
