import type { Scenario } from '../../engine/world/scenario.ts';
import { threeBrokers } from '../format/building-blocks.ts';
import { builtIn } from './built-in.ts';

/** A cluster without topics or clients, from which a tutorial can start. */
export const emptyCluster: Scenario = builtIn(() => ({
  format: 1,
  name: 'empty-cluster',
  title: { en: 'Empty cluster', ko: '빈 클러스터' },
  seed: 1,
  cluster: threeBrokers({ topics: [], producers: [], consumers: [] }),
  cues: {
    ready: { when: 'true', notBeforeMs: 22_000 },
    end: { after: 'ready', afterMs: 8000 },
  },
  commands: [],
  text: {
    en: [
      'Three brokers are running, with no topics and no clients.',
      'Open the terminal and paste the commands of a Kafka tutorial. A topic is created when a client first uses it.',
    ].join('\n\n'),
    ko: [
      '브로커 세 대가 실행 중이고, 토픽과 클라이언트는 없습니다.',
      '터미널을 열고 카프카 튜토리얼의 명령을 붙여 넣어 보세요. 토픽은 클라이언트가 처음 사용할 때 만들어집니다.',
    ].join('\n\n'),
  },
  claims: [
    // The cluster is serving when it opens, and stays idle.
    ...(['ready', 'end'] as const).flatMap(
      (at) =>
        [
          { type: 'liveBrokers', at, brokerIds: [1, 2, 3] },
          { type: 'controller', at, epochAtLeast: 1 },
          { type: 'zooKeeperQuorum', at, holds: true },
          { type: 'traceCount', at, event: 'BecameLeader', atMost: 0 },
          { type: 'traceCount', at, event: 'RecordsAcknowledged', atMost: 0 },
          { type: 'traceCount', at, event: 'GroupAssigned', atMost: 0 },
        ] as const,
    ),
    { type: 'invariantsHold', at: 'end' },
  ],
  open: 'ready',
  until: 'end',
}));
