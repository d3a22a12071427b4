import type { Scenario } from '../../engine/world/scenario.ts';
import { consumerOf, ordersTopic, orderProducer, threeBrokers } from '../format/building-blocks.ts';
import { story } from './story.ts';
import { builtIn } from './built-in.ts';

const orders0 = { topic: 'orders', partition: 0 } as const;
const payments0 = { topic: 'payments', partition: 0 } as const;

/**
 * A paused controller is replaced, then resumes and keeps sending requests. This is the recorded timeline
 * `controller-failover` with a pause instead of a kill.
 */
export const zombieController: Scenario = builtIn(
  () => ({
    format: 1,
    name: 'zombie-controller',
    title: { en: 'The zombie controller', ko: '좀비 컨트롤러' },
    seed: 10,
    cluster: threeBrokers({
      zookeeperServers: 1,
      brokers: [{ brokerId: 1 }, { brokerId: 2, startMs: 6000 }, { brokerId: 3, startMs: 6000 }],
      topics: [ordersTopic(2)],
      producers: [{ name: 'producer-1', config: orderProducer(3) }],
      consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
    }),
    cues: {
      create: { event: 'RecordsConsumed', notBeforeMs: 24_000 },
      // LeaderAndIsr for the new topic is in flight, and UpdateMetadata waits for its response.
      pause: { after: 'create', event: 'LeaderElected topic=payments', notBeforeMs: 26_700 },
      cut: { after: 'pause', event: 'BecameLeader topic=orders partition=0', notBeforeMs: 43_000 },
      resume: { after: 'cut', afterMs: 1000 },
      heal: { after: 'resume', afterMs: 12_000 },
      end: { after: 'heal', when: "size(isr('orders-0')) == 3", notBeforeMs: 74_000 },
    },
    commands: [
      { at: 'create', command: { type: 'createTopic', topic: 'payments', assignment: { 0: [2, 3] } } },
      { at: 'pause', command: { type: 'pauseProcess', machine: 'b1' } },
      { at: 'cut', command: { type: 'cutLink', from: 'b1', to: 'zk1' } },
      { at: 'resume', command: { type: 'resumeProcess', machine: 'b1' } },
      { at: 'heal', command: { type: 'healLink', from: 'b1', to: 'zk1' } },
    ],
    ...story({
      summary: {
        en: 'A paused controller resumes after it was replaced, and the controller epoch stops it.',
        ko: '일시 정지된 사이에 교체된 컨트롤러가 재개되지만, 컨트롤러 에포크가 이를 막습니다.',
      },
      captions: [
        {
          atMs: 0,
          text: {
            en: 'Broker 1 is the controller, which elects partition leaders.',
            ko: '브로커 1이 파티션 리더를 선출하는 컨트롤러입니다.',
          },
        },
        {
          at: { event: 'ProcessPaused' },
          text: {
            en: 'While it announces a new topic, broker 1 pauses, as in a long garbage collection.',
            ko: '새 토픽을 알리던 중에 브로커 1이 긴 가비지 컬렉션처럼 일시 정지됩니다.',
          },
        },
        {
          at: { event: 'ControllerElected controllerEpoch=2' },
          text: {
            en: 'Broker 1’s ZooKeeper session has expired. Another broker becomes the controller, raises the controller epoch to 2 and elects a new leader for orders-0.',
            ko: '브로커 1의 주키퍼 세션이 만료되었습니다. 다른 브로커가 컨트롤러가 되어 컨트롤러 에포크를 2로 올리고 orders-0의 새 리더를 선출합니다.',
          },
        },
        {
          at: { event: 'ControlRequestRefused' },
          pauses: true,
          text: {
            en: 'Broker 1 resumes, isolated from ZooKeeper, and still acts as the controller. Its requests carry controller epoch 1, so the other brokers reject them with STALE_CONTROLLER_EPOCH.',
            ko: '브로커 1이 주키퍼와 연결이 끊긴 채 재개되어 여전히 컨트롤러처럼 동작합니다. 요청의 컨트롤러 에포크가 1이므로 다른 브로커들이 STALE_CONTROLLER_EPOCH로 거부합니다.',
          },
        },
        {
          at: { event: 'ControllerResigned brokerId=1' },
          text: {
            en: 'The network link is restored. Broker 1 learns that its session expired, and resigns.',
            ko: '네트워크 연결이 복구되었습니다. 브로커 1은 세션이 만료된 것을 알고 컨트롤러에서 물러납니다.',
          },
        },
        {
          at: { event: 'LogTruncated brokerId=1' },
          text: {
            en: 'Broker 1 is now a follower. It truncates the records that it appended as a stale leader; they were never acknowledged.',
            ko: '브로커 1은 이제 팔로워입니다. 이전 리더로서 기록했던 레코드를 잘라냅니다. 이 레코드들은 ack를 받은 적이 없습니다.',
          },
        },
      ],
    }),
    claims: [
      { type: 'controller', at: 'pause', brokerId: 1, epoch: 1 },
      { type: 'activeControllers', at: 'pause', count: 1, brokerId: 1 },
      {
        type: 'inOrder',
        since: 'pause',
        at: 'cut',
        events: [
          { event: 'ProcessPaused', where: { host: 'b1' } },
          { event: 'ZooKeeperSessionClosed', where: { expired: true, ephemerals: '/controller' } },
          { event: 'ControllerElected', where: { controllerEpoch: 2 } },
          { event: 'LeaderElected', where: { ...orders0, leader: 2, leaderEpoch: 2, controllerEpoch: 2 } },
        ],
      },
      // The paused broker still considers itself the controller.
      { type: 'liveBrokers', at: 'cut', brokerIds: [2, 3] },
      { type: 'activeControllers', at: 'cut', count: 2, brokerId: 1 },
      { type: 'controller', at: 'cut', epoch: 2 },
      { type: 'leader', at: 'cut', ...payments0, leader: 2, leaderEpoch: 0 },
      // After it resumes, both other brokers reject its requests.
      { type: 'traceCount', at: 'resume', event: 'ControlRequestRefused', atMost: 0 },
      {
        type: 'traceCount',
        since: 'resume',
        at: 'heal',
        event: 'ControlRequestRefused',
        where: {
          host: 'b2',
          controllerId: 1,
          controllerEpoch: 1,
          latestControllerEpoch: 2,
          error: 'STALE_CONTROLLER_EPOCH',
        },
        atLeast: 1,
      },
      {
        type: 'traceCount',
        since: 'resume',
        at: 'heal',
        event: 'ControlRequestRefused',
        where: { host: 'b3', controllerId: 1 },
        atLeast: 1,
      },
      { type: 'process', at: 'heal', machine: 'b1', is: 'running' },
      { type: 'activeControllers', at: 'heal', count: 2, brokerId: 1 },
      // There are two leaders in two epochs, because broker 1 has stale metadata.
      { type: 'replica', at: 'heal', ...orders0, brokerId: 1, role: 'leader', leaderEpoch: 0 },
      { type: 'replica', at: 'heal', ...orders0, brokerId: 2, role: 'leader', leaderEpoch: 2 },
      { type: 'leader', at: 'heal', ...orders0, leader: 2, leaderEpoch: 2 },
      {
        type: 'inOrder',
        since: 'heal',
        at: 'end',
        events: [
          { event: 'ZooKeeperSessionLost', where: { brokerId: 1, state: 'expired' } },
          { event: 'ControllerResigned', where: { brokerId: 1, controllerEpoch: 1 } },
          { event: 'BrokerRegistered', where: { brokerId: 1 } },
          { event: 'BecameFollower', where: { ...orders0, brokerId: 1, leader: 2, leaderEpoch: 2 } },
        ],
      },
      {
        type: 'traceCount',
        since: 'heal',
        at: 'end',
        event: 'LogTruncated',
        where: { ...orders0, brokerId: 1, reason: 'divergingEpoch' },
        atLeast: 1,
      },
      { type: 'activeControllers', at: 'end', count: 1 },
      { type: 'controller', at: 'end', epoch: 2 },
      { type: 'isr', at: 'end', ...orders0, isr: [2, 3, 1] },
      { type: 'traceCount', at: 'end', event: 'RecordsFailed', atMost: 0 },
      { type: 'logsAgree', at: 'end', ...orders0 },
      { type: 'noAcknowledgedRecordLost', at: 'end' },
      { type: 'invariantsHold', at: 'end' },
    ],
    until: 'end',
  }),
  'ZooKeeper only',
);
