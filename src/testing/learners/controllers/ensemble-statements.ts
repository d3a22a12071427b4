import { mapGet, mapValues } from '../../../engine/kernel/persistent-map.ts';
import { numbersIn, type Statement } from '../statements.ts';
import { isTotalOf, loadOf, processedBy } from './controller-work-properties.ts';
import { countIn } from './drawn.ts';
import { partsOf, type EnsembleOracle } from './ensemble-oracle.ts';

const PHASES: Readonly<Record<string, string>> = { Leader: 'leading', Follower: 'following', Looking: 'looking' };

/** The labels on the card of a ZooKeeper server. */
export const SERVER_STATEMENTS: readonly Statement<{ readonly ensemble: EnsembleOracle; readonly host: string }>[] = [
  [
    /\|(Leader|Follower|Looking)\|/g,
    ({ ensemble, host }, role = '') => ensemble.isRunning(host) && ensemble.server(host)?.phase === PHASES[role],
  ],
  [/\|(starting|paused|killed)\|/g, ({ ensemble, host }, status) => ensemble.oracle.status(host) === status],
  [/\|(?:stopped|power off)\|/g, ({ ensemble, host }) => ensemble.oracle.isDown(host)],
  [/\|zxid 0x(\w+)\|/g, ({ ensemble, host }, zxid = '') => ensemble.server(host)?.log.lastZxid === parseInt(zxid, 16)],
  [
    /\|votes for zk(\d+)\|/g,
    ({ ensemble, host }, id) => {
      const { phase, election } = ensemble.server(host) ?? {};
      return phase === 'looking' && election?.vote.leader === Number(id);
    },
  ],
];

interface ShownBroker {
  readonly ensemble: EnsembleOracle;
  readonly id: number;
}

function hasZnode({ ensemble, id }: ShownBroker): boolean {
  return ensemble.znode(`/brokers/ids/${id}`) !== undefined;
}

function actsAsController({ ensemble, id }: ShownBroker): boolean {
  return (ensemble.broker(id)?.controller.active ?? null) !== null;
}

/** The labels on a broker's session and on its card. */
export const SESSION_STATEMENTS: readonly Statement<ShownBroker>[] = [
  [/^\|Session\|/g, ({ ensemble, id }) => ensemble.canPing(id)],
  [/^\|No pings\|/g, (broker) => hasZnode(broker) && !broker.ensemble.canPing(broker.id)],
  [
    /^\|(?:Expires in (\d+) s|(\d+) s left)\|/g,
    ({ ensemble, id }, long, short) => {
      const sessions = ensemble.server(ensemble.leader ?? 'zk1')?.leading?.sessions;
      const session = sessions && mapGet(sessions, ensemble.znode(`/brokers/ids/${id}`)?.ephemeralOwner ?? '');
      const seconds = Math.max(0, Math.ceil(((session?.deadlineUs ?? NaN) - ensemble.nowUs) / 1e6));
      return ensemble.hasQuorum() && !ensemble.canPing(id) && seconds === Number(long ?? short);
    },
  ],
  [
    /^\|(?:Session expired|Expired)\|/g,
    (broker) => !hasZnode(broker) && broker.ensemble.lastClose(`/brokers/ids/${broker.id}`) === 'expired',
  ],
  [/^\|(?:Registering|Starting)\|/g, (broker) => !hasZnode(broker) && !broker.ensemble.oracle.isDown(broker.id)],
  [/^\|(?:Not registered|None)\|/g, (broker) => !hasZnode(broker)],
  [/^\|(?:Cannot expire now|Frozen)\|/g, ({ ensemble }) => !ensemble.hasQuorum()],
  [
    /\|Controller\|/g,
    (broker) =>
      actsAsController(broker) &&
      (broker.ensemble.tree === undefined || broker.ensemble.owns(broker.id, '/controller')),
  ],
  [/\|Replaced\|/g, (broker) => actsAsController(broker) && !broker.ensemble.owns(broker.id, '/controller')],
  [
    /\|(?:knows controller )?epoch (\d+)\|/g,
    ({ ensemble, id }, epoch) =>
      ensemble.broker(id)?.broker?.controllerEpoch === Number(epoch) &&
      ensemble.messages.some(
        (sent) =>
          sent.to === `b${id}` &&
          ensemble.isReceived(sent) &&
          sent.message.kind === 'request' &&
          'controllerEpoch' in sent.message.body &&
          sent.message.body.controllerEpoch === Number(epoch),
      ),
  ],
];

function isMajority(ensemble: EnsembleOracle, needed = '', count = ''): boolean {
  return +needed === ensemble.majority && +count === ensemble.voterCount;
}

function isActive(ensemble: EnsembleOracle, id = ensemble.controllerId ?? -1): boolean {
  return id === ensemble.controllerId && ensemble.owns(id, '/controller') && actsAsController({ ensemble, id });
}

function endingOf(verb: string | undefined): 'expired' | 'closed' {
  return verb === 'closed its session' ? 'closed' : 'expired';
}

function leaderlessKeysOf(ensemble: EnsembleOracle): readonly string[] {
  return ensemble.oracle.image.partitions.flatMap(({ key, leader }) =>
    hasZnode({ ensemble, id: leader ?? -1 }) ? [] : key,
  );
}

/** Returns the event that the controller is processing. */
function currentEventOf(ensemble: EnsembleOracle): string | undefined {
  return processedBy(ensemble, ensemble.controllerId ?? -1).find(({ untilUs }) => untilUs >= ensemble.nowUs)?.event
    .type;
}

/** The narrator's sentences and the stage's notes on Controllers with ZooKeeper. */
export const ENSEMBLE_STATEMENTS: readonly Statement<EnsembleOracle>[] = [
  [/Broker (\d+) is the controller, because its session owns/g, (ensemble, id) => isActive(ensemble, Number(id))],
  [/(?:A write needs|which needs) (\d+) of (\d+) servers/g, isMajority],
  [/commits a write once (\d+) of its (\d+) servers/g, isMajority],
  [/One server stores every write|ZooKeeper’s only server/g, (ensemble) => ensemble.voterCount === 1],
  [/(\d+) of \d+ are in the quorum/g, (ensemble, count) => ensemble.members().length === Number(count)],
  [
    /ZooKeeper has no quorum, which|only server is not serving|No majority, so no writes/g,
    (ensemble) => !ensemble.hasQuorum() && !ensemble.canElect(),
  ],
  [
    /ZooKeeper has no leader with a majority yet|No writes until it has a leader/g,
    (ensemble) => !ensemble.hasQuorum() && ensemble.canElect(),
  ],
  [
    /New topics, leaders and ISRs/g,
    (ensemble) => !ensemble.hasQuorum() || !isActive(ensemble) || !ensemble.isRunning(ensemble.controllerId ?? -1),
  ],
  [/No server is running/g, (ensemble) => ensemble.tree === undefined],
  [
    /ZooKeeper gets no pings from (the controller, )?broker (\d+)/g,
    (ensemble, isController, id) =>
      hasZnode({ ensemble, id: Number(id) }) &&
      !ensemble.canPing(Number(id)) &&
      (isController !== undefined) === (ensemble.controllerId === Number(id)),
  ],
  [
    /Broker (\d+)(?:’s| )?(closed its session| session expired), so ZooKeeper deleted its znode/g,
    (ensemble, id, verb) =>
      !hasZnode({ ensemble, id: Number(id) }) && ensemble.lastClose(`/brokers/ids/${id}`) === endingOf(verb),
  ],
  [
    /A watch tells the controller, broker (\d+)/g,
    (ensemble, id) => isActive(ensemble, Number(id)) && ensemble.canPing(Number(id)),
  ],
  [
    /The controller(?:’s| )?(closed its session| session expired), so ZooKeeper deleted \/controller/g,
    (ensemble, verb) => ensemble.controllerId === undefined && ensemble.lastClose('/controller') === endingOf(verb),
  ],
  [
    /Brokers? ((?:\d|, | and )+) (?:tries|race) to create \/controller/g,
    (ensemble, ids = '') =>
      ensemble.controllerId === undefined &&
      numbersIn(ids).every((id) =>
        ensemble
          .broker(id)
          ?.session.calls.flatMap(({ call }) => call.operations.flatMap(partsOf))
          .some((operation) => operation.op === 'create' && operation.path === '/controller'),
      ),
  ],
  [
    /Broker (\d+) created \/controller first\.[^]*?controller epoch to (\d+)/g,
    (ensemble, id, epoch) => {
      const stored = ensemble.znode('/controller_epoch');
      return (
        ensemble.owns(Number(id), '/controller') &&
        stored?.data === epoch &&
        stored?.mzxid === ensemble.znode('/controller')?.czxid
      );
    },
  ],
  [
    /The new controller, broker (\d+), loads the cluster’s state\.[^]*?needs ([\d,]+) reads/g,
    (ensemble, id, total) => {
      const elected = ensemble.events('ControllerElected').findLast(({ brokerId }) => brokerId === Number(id));
      const load = elected && loadOf(ensemble, elected);
      return isActive(ensemble, Number(id)) && load?.endUs === Infinity && isTotalOf(ensemble, load, countIn(total));
    },
  ],
  [
    /The controller writes each changed partition’s state to ZooKeeper\.([^|]*A new partition)?/g,
    (ensemble, isOfTopic) =>
      isActive(ensemble) &&
      (isOfTopic === undefined ? ['BrokerChange', 'Elect', 'ControllerChange'] : ['TopicChange']).includes(
        currentEventOf(ensemble) ?? '',
      ),
  ],
  [
    /The controller tells the brokers with LeaderAndIsr/g,
    (ensemble) => {
      const channels = ensemble.broker(ensemble.controllerId ?? 1)?.controller.active?.channels;
      const queued = channels === undefined ? [] : mapValues(channels).flatMap(({ queue }) => queue);
      return isActive(ensemble) && queued.some(({ api }) => api === 'LeaderAndIsr');
    },
  ],
  [
    /Broker (\d+) is no longer the controller, and does not know it/g,
    (ensemble, id) => actsAsController({ ensemble, id: Number(id) }) && !ensemble.owns(Number(id), '/controller'),
  ],
  [
    /Broker (\d+) rejected a request from the old controller, broker (\d+)/g,
    (ensemble, id, oldId) =>
      ensemble
        .events('ControlRequestRefused')
        .some(
          ({ brokerId, controllerId, error }) =>
            brokerId === Number(id) && controllerId === Number(oldId) && error === 'STALE_CONTROLLER_EPOCH',
        ),
  ],
  [
    /ZooKeeper rejected a write from the old controller, broker (\d+)/g,
    (ensemble, id) =>
      ensemble.messages.some(
        ({ to, message }) =>
          to === `b${id}` &&
          message.kind === 'zkReply' &&
          message.result.error === 'BADVERSION' &&
          message.result.failedIndex === 0,
      ),
  ],
  [
    /Controller, inside broker (\d+)\|controller epoch (\d+)/g,
    (ensemble, id, epoch) =>
      ensemble.tree === undefined
        ? ensemble.broker(Number(id))?.controller.active?.epoch === Number(epoch)
        : ensemble.controllerId === Number(id) && ensemble.znode('/controller_epoch')?.data === epoch,
  ],
  [/\|No controller\|/g, (ensemble) => ensemble.controllerId === undefined],
  [
    /inside broker (\d+)\|[^|]*\|It has created \/controller, and has yet to get the response/g,
    (ensemble, id) => ensemble.owns(Number(id), '/controller') && !actsAsController({ ensemble, id: Number(id) }),
  ],
  [/inside broker (\d+)\|[^|]*\|It has stopped, but its session/g, (ensemble, id) => !isActive(ensemble, Number(id))],
  [
    /inside broker (\d+)\|[^|]*\|It is paused, but its session/g,
    (ensemble, id) => ensemble.oracle.status(Number(id)) === 'paused' && ensemble.owns(Number(id), '/controller'),
  ],
  [/([\w.-]+) has no live leader/g, (ensemble, key) => leaderlessKeysOf(ensemble).join() === key],
  [/\/controller_epoch:\|(\d+)/g, (ensemble, epoch) => epoch === (ensemble.znode('/controller_epoch')?.data ?? '0')],
  [
    /([\d,]+) partitions? without a live leader/g,
    (ensemble, count) => leaderlessKeysOf(ensemble).length === countIn(count),
  ],
];
