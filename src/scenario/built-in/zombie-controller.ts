import type { Scenario } from '../../engine/world/scenario.ts';
import { consumerOf, ordersTopic, steadyProducer, threeBrokers } from '../format/building-blocks.ts';

const CREATED_MS = 24_000;
/**
 * The controller is paused while announcing the new topic: LeaderAndIsr is in flight and UpdateMetadata waits for its
 * response.
 */
const FROZEN_MS = 26_700;
const CUT_MS = 43_000;
const THAWED_MS = 44_000;
const HEALED_MS = 56_000;
const END_MS = 74_000;

const orders0 = { topic: 'orders', partition: 0 } as const;
const payments0 = { topic: 'payments', partition: 0 } as const;

/**
 * A paused controller is replaced, then resumes and keeps sending requests. This is the recorded timeline
 * `controller-failover` with a pause instead of a kill.
 */
export const zombieController: Scenario = {
  format: 1,
  name: 'zombie-controller',
  title: { en: 'The zombie controller', ko: '좀비 컨트롤러' },
  seed: 10,
  cluster: threeBrokers({
    zookeeperServers: 1,
    brokers: [{ brokerId: 1 }, { brokerId: 2, startMs: 6000 }, { brokerId: 3, startMs: 6000 }],
    topics: [ordersTopic(2)],
    producers: [{ name: 'producer-1', config: steadyProducer(3) }],
    consumers: [{ name: 'consumer-1', config: consumerOf('orders') }],
  }),
  commands: [
    { atMs: CREATED_MS, command: { type: 'createTopic', topic: 'payments', assignment: { 0: [2, 3] } } },
    { atMs: FROZEN_MS, command: { type: 'pauseProcess', machine: 'b1' } },
    { atMs: CUT_MS, command: { type: 'cutLink', from: 'b1', to: 'zk1' } },
    { atMs: THAWED_MS, command: { type: 'resumeProcess', machine: 'b1' } },
    { atMs: HEALED_MS, command: { type: 'healLink', from: 'b1', to: 'zk1' } },
  ],
  text: {
    en: [
      'Broker 1 was the first to start, so it is the controller. A topic is created, and it is just telling the others when its process freezes: a long garbage collection, a virtual machine that is moved.',
      'ZooKeeper hears nothing more of broker 1 and ends its session; /controller goes with it. Another broker takes the place and raises the controller epoch to 2. It finds the new topic in ZooKeeper, tells everybody, and elects new leaders where broker 1 led.',
      'Then broker 1 resumes, but its network link to ZooKeeper is cut, so it cannot learn what happened. It still acts as the controller and as the leader of orders-0. The other brokers see controller epoch 1 in its requests and respond with STALE_CONTROLLER_EPOCH. Two brokers act as the controller, but only one is accepted.',
      'The network link is restored. Broker 1 learns that its session expired, so it resigns, registers again and becomes a follower. The records it appended as a stale leader were never acknowledged, and are truncated.',
    ].join('\n\n'),
    ko: [
      '브로커 1이 가장 먼저 시작했으므로 컨트롤러입니다. 토픽을 하나 만들고 다른 브로커들에게 막 알리던 참에 프로세스가 얼어붙습니다. 긴 가비지 컬렉션이나 가상 머신 이동 때 생기는 일입니다.',
      '브로커 1에게서 아무 소식이 없자 ZooKeeper가 세션을 끝내고, /controller도 함께 사라집니다. 다른 브로커가 그 자리를 차지하고 컨트롤러 에포크를 2로 올립니다. 새 컨트롤러는 ZooKeeper에서 새 토픽을 찾아 모두에게 알리고, 브로커 1이 이끌던 파티션의 리더를 새로 뽑습니다.',
      '그때 브로커 1이 깨어납니다. 하지만 ZooKeeper로 가는 케이블이 끊겨 있어 무슨 일이 있었는지 알 길이 없습니다. 브로커 1에게는 시간이 흐르지 않았습니다. 자기가 컨트롤러이고, orders-0의 리더이며, 하던 말을 마저 합니다. 다른 브로커들은 그 말에 붙은 에포크가 1인 것을 보고 STALE_CONTROLLER_EPOCH라고 답합니다. 컨트롤러라고 여기는 브로커는 둘이지만 모두가 따르는 것은 하나뿐입니다.',
      '케이블이 다시 이어집니다. ZooKeeper가 세션이 만료되었다고 알리면 브로커 1은 컨트롤러에서 물러나 새로 등록하고 팔로워가 됩니다. 지난 시대의 리더로서 받은 레코드는 승인된 적이 없고, 잘려 나갑니다.',
    ].join('\n\n'),
  },
  claims: [
    { type: 'controller', atMs: FROZEN_MS, brokerId: 1, epoch: 1 },
    { type: 'activeControllers', atMs: FROZEN_MS, count: 1, brokerId: 1 },
    {
      type: 'inOrder',
      sinceMs: FROZEN_MS,
      atMs: CUT_MS,
      events: [
        { event: 'ProcessPaused', where: { host: 'b1' } },
        { event: 'ZooKeeperSessionClosed', where: { expired: true, ephemerals: '/controller' } },
        { event: 'ControllerElected', where: { controllerEpoch: 2 } },
        { event: 'LeaderElected', where: { ...orders0, leader: 2, leaderEpoch: 2, controllerEpoch: 2 } },
      ],
    },
    // The paused broker still considers itself the controller.
    { type: 'liveBrokers', atMs: CUT_MS, brokerIds: [2, 3] },
    { type: 'activeControllers', atMs: CUT_MS, count: 2, brokerId: 1 },
    { type: 'controller', atMs: CUT_MS, epoch: 2 },
    { type: 'leader', atMs: CUT_MS, ...payments0, leader: 2, leaderEpoch: 0 },
    // After it resumes, both other brokers reject its requests.
    { type: 'traceCount', atMs: THAWED_MS, event: 'ControlRequestRefused', atMost: 0 },
    {
      type: 'traceCount',
      sinceMs: THAWED_MS,
      atMs: HEALED_MS,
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
      sinceMs: THAWED_MS,
      atMs: HEALED_MS,
      event: 'ControlRequestRefused',
      where: { host: 'b3', controllerId: 1 },
      atLeast: 1,
    },
    { type: 'process', atMs: HEALED_MS, machine: 'b1', is: 'running' },
    { type: 'activeControllers', atMs: HEALED_MS, count: 2, brokerId: 1 },
    // There are two leaders in two epochs, because broker 1 has stale metadata.
    { type: 'replica', atMs: HEALED_MS, ...orders0, brokerId: 1, role: 'leader', leaderEpoch: 0 },
    { type: 'replica', atMs: HEALED_MS, ...orders0, brokerId: 2, role: 'leader', leaderEpoch: 2 },
    { type: 'leader', atMs: HEALED_MS, ...orders0, leader: 2, leaderEpoch: 2 },
    {
      type: 'inOrder',
      sinceMs: HEALED_MS,
      atMs: END_MS,
      events: [
        { event: 'ZooKeeperSessionLost', where: { brokerId: 1, state: 'expired' } },
        { event: 'ControllerResigned', where: { brokerId: 1, controllerEpoch: 1 } },
        { event: 'BrokerRegistered', where: { brokerId: 1 } },
        { event: 'BecameFollower', where: { ...orders0, brokerId: 1, leader: 2, leaderEpoch: 2 } },
      ],
    },
    {
      type: 'traceCount',
      sinceMs: HEALED_MS,
      atMs: END_MS,
      event: 'LogTruncated',
      where: { ...orders0, brokerId: 1, reason: 'divergingEpoch' },
      atLeast: 1,
    },
    { type: 'activeControllers', atMs: END_MS, count: 1 },
    { type: 'controller', atMs: END_MS, epoch: 2 },
    { type: 'isr', atMs: END_MS, ...orders0, isr: [2, 3, 1] },
    { type: 'traceCount', atMs: END_MS, event: 'RecordsFailed', atMost: 0 },
    { type: 'logsAgree', atMs: END_MS, ...orders0 },
    { type: 'noAcknowledgedRecordLost', atMs: END_MS },
    { type: 'invariantsHold', atMs: END_MS },
  ],
  untilMs: END_MS,
};
