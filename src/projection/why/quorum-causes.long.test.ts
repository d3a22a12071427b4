import { describe, expect, test } from 'vitest';
import type { Command } from '../../engine/world/command.ts';
import type { ClusterSpec } from '../../engine/world/scenario.ts';
import { cut, kill, linkedApis, playWhyRun, sentencesOf, start, stepTypes, stop } from '../../testing/why-helpers.ts';
import type { WhyRun } from '../../testing/why-run.ts';
import { reportOn } from '../story/narration/narration.test-support.ts';
import { plainText } from '../narration/sentence.ts';
import { formatSubject } from './format-why.ts';
import type { WhyAnswer } from './why-view.ts';

const KRAFT: Partial<ClusterSpec> = {
  mode: 'kraft',
  zookeeperServers: 3,
  brokers: [{ brokerId: 1 }, { brokerId: 2 }, { brokerId: 3 }],
};

function play(untilS: number, ...commands: readonly (readonly [number, Command])[]): WhyRun {
  return playWhyRun(untilS, commands, KRAFT);
}

function sentences(run: WhyRun, answer: WhyAnswer): readonly string[] {
  return sentencesOf(answer, 'en', run.view().run.servers);
}

function headline(run: WhyRun): string {
  return reportOn(run.view()).headline;
}

const activeId = play(10).view().metadata.controller;
const active = `c${activeId}`;
const [standby = '', otherStandby = ''] = ['c101', 'c102', 'c103'].filter((host) => host !== active);

describe('the KRaft controllers', () => {
  test('the kill of the active controller is narrated, and explains the election of the next one', () => {
    const run = play(20.1, [20, kill(active)]);
    expect(headline(run)).toContain(`Controller ${activeId}, the active controller, was killed`);
    expect(stepTypes(run.ask({ kind: 'controller' }))).toEqual(['quorum', 'ProcessKilled']);
    run.playTo(32_000);
    expect(headline(run)).toMatch(/^Controller 10\d is now the active controller/);
    const answer = run.ask({ kind: 'controller' });
    expect(sentences(run, answer).filter((line) => !line.includes('had no active'))).toEqual([
      expect.stringContaining('won the votes of a majority'),
      expect.stringMatching(/2 of 3 votes: its own and controller 10\d’s\.$/),
      expect.stringContaining('controller.quorum.fetch.timeout.ms'),
      `Controller ${activeId} was killed (SIGKILL).`,
    ]);
    expect(() => linkedApis(run, answer)).not.toThrow();
  });

  test('an election after a graceful shutdown is explained by the resignation', () => {
    const run = play(30, [20, stop(active)]);
    expect(sentences(run, run.askEvent('ControllerActivated')).slice(-2)).toEqual([
      expect.stringContaining('EndQuorumEpoch'),
      expect.stringContaining('graceful shutdown'),
    ]);
  });

  test('an epoch without a winner is explained by its candidates', () => {
    const run = play(20, [20, kill(active)]);
    run.playToEvent('RaftRoleChanged', { role: 'Candidate' });
    run.issue(cut(standby, otherStandby));
    run.playToEvent('RaftRoleChanged', { reason: 'electionTimeout' });
    run.issue(start(active));
    run.playToEvent('ControllerActivated');
    expect(sentences(run, run.askEvent('ControllerActivated'))[1]).toMatch(
      /^Each election raises the epoch, and quorum epochs? [\d–]+ had no active controller: controllers? 10\d/,
    );
  });

  test('a resignation without a majority is explained by the missing voters', () => {
    const run = play(30, [20, kill(standby)], [20, cut(active, otherStandby)]);
    expect(stepTypes(run.askEvent('ControllerDeactivated')).toSorted()).toEqual([
      'LinkCut',
      'ProcessKilled',
      'RaftRoleChanged',
    ]);
    expect(sentences(run, run.ask({ kind: 'quorum' }))[0]).toBe(
      'At most 1 of 3 controllers is connected, but a quorum needs 2.',
    );
  });
});

describe('fencing', () => {
  test('a killed leader keeps its partition until it is fenced, which explains the election', () => {
    const run = play(22, [20, kill('b1')]);
    expect(stepTypes(run.ask({ kind: 'leader', key: 'orders-0' }))).toEqual([
      'leaderDown',
      'fencedAt',
      'ProcessKilled',
    ]);
    run.playTo(28_000);
    expect(headline(run)).toContain('Broker 2 is the new leader of orders-0');
    expect(stepTypes(run.askEvent('LeaderElected'))).toEqual(['BrokerSessionExpired', 'ProcessKilled']);
    expect(stepTypes(run.askEvent('BrokerFenced'))).toEqual(['BrokerSessionExpired', 'ProcessKilled']);
  });

  test('brokers that are fenced together are each explained by their own fault', () => {
    const run = play(30, [20, kill('b2')], [20, { type: 'powerOff', machine: 'b3' }]);
    expect(stepTypes(run.askEvent('BrokerFenced', { brokerId: 2 })).at(-1)).toBe('ProcessKilled');
    expect(stepTypes(run.askEvent('BrokerFenced', { brokerId: 3 })).at(-1)).toBe('PoweredOff');
  });

  test('a controlled shutdown explains the election, linked to the heartbeat that requested it', () => {
    const run = play(26, [20, stop('b1')]);
    const answer = run.askEvent('LeaderElected');
    expect(stepTypes(answer)).toEqual(['ProcessStopping']);
    expect(linkedApis(run, answer)).toEqual(['BrokerHeartbeat']);
  });

  test('an ISR change by the leader is explained by the cut link, not by fencing', () => {
    const run = play(50, [20, cut('b1', 'b2')]);
    expect(stepTypes(run.askEvent('IsrChanged'))).toEqual(['lagged', 'LinkCut']);
  });
});

describe('eligible leader replicas', () => {
  const run = playWhyRun(
    48,
    [
      [20, kill('b3')],
      [28, stop('b2')],
      [38, kill('b1')],
      [49, start('b2')],
    ],
    {
      ...KRAFT,
      topics: [
        {
          topic: 'orders',
          partitionCount: 1,
          replicationFactor: 3,
          assignment: { 0: [1, 2, 3] },
          configs: { 'min.insync.replicas': '2' },
        },
      ],
    },
  );

  test('an empty ISR is explained by the absent members of the ELR', () => {
    expect(stepTypes(run.askEvent('ElrChanged'))).toEqual(['BrokerSessionExpired', 'ProcessKilled']);
    expect(stepTypes(run.ask({ kind: 'leader', key: 'orders-0' }))).toEqual([
      'emptyIsr',
      'ProcessKilled',
      'ProcessStopping',
    ]);
  });

  test('an election from the ELR is explained by the return of that broker', () => {
    run.playTo(58_000);
    expect(sentences(run, run.ask({ kind: 'leader', key: 'orders-0' }))).toEqual([
      expect.stringContaining('from the eligible leader replicas (ELR)'),
      expect.stringContaining('Broker 2 has caught up with the metadata log'),
      'Broker 2 was started.',
    ]);
  });

  test.each(['en', 'ko'] as const)('no event or explanation mentions ZooKeeper (%s)', (language) => {
    const {
      events,
      run: { servers },
    } = run.view();
    const text = events.flatMap(({ id }) => {
      const answer = run.ask({ kind: 'event', id });
      return [plainText(formatSubject(servers, language, answer.subject)), ...sentencesOf(answer, language, servers)];
    });
    expect(text.filter((line) => /ZooKeeper|주키퍼|LeaderAndIsr|UpdateMetadata/.test(line))).toEqual([]);
  });
});
