import { mapValues } from '../../../engine/kernel/persistent-map.ts';
import { check } from '../properties.ts';
import { numbersIn } from '../statements.ts';
import type { TracedEvent } from './control-oracle.ts';
import type { ProcessedEvent, SentMessage } from './control-recording.ts';
import { all, countIn, numberAt, textOf } from './drawn.ts';
import { partsOf, type EnsembleOracle } from './ensemble-oracle.ts';

/** A new controller's reads, as its requests and ZooKeeper's responses show them. */
export interface Load {
  readonly doneCount: number;
  /** The reads that it needs, as far as the responses so far show. */
  readonly knownCount: number;
  /** Whether the responses so far show all the reads that it needs. */
  readonly isCountFinal: boolean;
  /** When the last response arrived, or infinity if one is missing. */
  readonly endUs: number;
}

const LISTS = [
  '/brokers/ids',
  '/brokers/topics',
  '/admin/delete_topics',
  '/log_dir_event_notification',
  '/isr_change_notification',
];

/** Follows the reads from the five lists to each broker and topic, and from each topic to its partitions' states. */
export function loadOf(ensemble: EnsembleOracle, { host, atUs }: TracedEvent<'ControllerElected'>): Load {
  const replies = ensemble.messages.filter(
    (sent) => sent.to === host && ensemble.isReceived(sent) && (sent.request?.packet.sentUs ?? 0) >= atUs,
  );
  const answered: SentMessage[] = [];
  const paths = [...LISTS];
  let unknownCount = 0;
  for (const path of paths) {
    const reply = replies.find(({ request }) => {
      const operation = request?.message.kind === 'zkRequest' ? request.message.operation : null;
      const op = LISTS.includes(path) ? 'getChildren' : 'getData';
      // The broker in the same process reads some of these znodes too, but it watches none.
      const isWatched = !/^\/brokers\/ids\/|\/state$/.test(path);
      return operation?.op === op && operation.path === path && operation.watch === isWatched;
    });
    const isTopic = /^\/brokers\/topics\/[^/]+$/.test(path);
    const isParent = path === '/brokers/ids' || path === '/brokers/topics';
    if (reply?.message.kind !== 'zkReply') {
      if (isTopic || isParent) unknownCount++;
      continue;
    }
    answered.push(reply);
    const { children = [], data = '{}' } = reply.message.result;
    if (isParent) paths.push(...children.map((child) => `${path}/${child}`));
    const { partitions = {} } = isTopic ? (JSON.parse(data) as { partitions?: object }) : {};
    paths.push(...Object.keys(partitions).map((partition) => `${path}/partitions/${partition}/state`));
  }
  return {
    doneCount: answered.length,
    knownCount: paths.length,
    isCountFinal: unknownCount === 0,
    endUs: answered.length < paths.length ? Infinity : Math.max(...answered.map(({ receivedUs }) => receivedUs)),
  };
}

/** Returns whether a total is that of a load. Before the controller knows it, it must be what ZooKeeper has now. */
export function isTotalOf(ensemble: EnsembleOracle, load: Load, total: number): boolean {
  const { liveBrokers, topics, partitions } = ensemble.oracle.image;
  const stored = LISTS.length + liveBrokers.length + topics.length + partitions.length;
  return total === (load.isCountFinal ? load.knownCount : Math.max(stored, load.knownCount));
}

/** Returns the events that a broker's controller has begun to process. */
export function processedBy(ensemble: EnsembleOracle, brokerId: number): readonly ProcessedEvent[] {
  return ensemble.recording.processedEvents.filter(
    ({ host, fromUs }) => host === `b${brokerId}` && fromUs < ensemble.nowUs,
  );
}

/** Returns the changes of leaders and ISRs that a controller wrote while it processed an event. */
export function writesIn(
  ensemble: EnsembleOracle,
  { host, fromUs, untilUs }: ProcessedEvent,
): readonly TracedEvent<'LeaderElected' | 'IsrChanged'>[] {
  return [...ensemble.events('LeaderElected'), ...ensemble.events('IsrChanged')].filter(
    (event) => event.host === host && fromUs < event.atUs && event.atUs <= untilUs,
  );
}

/** Returns the event during which a broker became the controller. */
export function electionEventOf(
  ensemble: EnsembleOracle,
  { brokerId, atUs }: TracedEvent<'ControllerElected'>,
): ProcessedEvent | undefined {
  return processedBy(ensemble, brokerId).findLast(({ fromUs }) => fromUs < atUs);
}

const EVENT_TYPES: Readonly<Record<string, string>> = {
  'Read the live brokers': 'BrokerChange',
  'Read the topics': 'TopicChange',
};

/** Compares the controller's steps and its progress bar with the events that it has processed and with its requests. */
export function checkControllerWork(scene: Element, ensemble: EnsembleOracle): void {
  const [read, write, send] = all(scene, '[data-step]').map((step) => step.getAttribute('data-step'));
  const box = scene.querySelector('.controller-box');
  const elected = ensemble.events('ControllerElected').findLast(({ brokerId }) => brokerId === ensemble.controllerId);
  if (read === undefined || box === null) return;
  const text = `${textOf(box)} ${read} ${write} ${send}`;
  check(elected !== undefined, 'only an elected controller has steps', text);
  const { brokerId } = elected;
  const election = electionEventOf(ensemble, elected);
  const tasks = processedBy(ensemble, brokerId).filter(
    (one) => one === election || (one.fromUs >= elected.atUs && Object.values(EVENT_TYPES).includes(one.event.type)),
  );
  const [task, type] = [tasks.at(-1), EVENT_TYPES[textOf(box.querySelector('[data-step]')).split('|').at(-2) ?? '']];
  const { queue = [], active = null } = ensemble.broker(brokerId)?.controller ?? {};
  const isInProgress = task !== undefined && task.untilUs >= ensemble.nowUs;
  const property = 'the steps of the controller are what it does';
  if (text.includes('It waits for a watch')) return check(!isInProgress, property, text);
  if (read === 'pending')
    return check(!isInProgress && queue.some(({ type: queued }) => queued === type), property, text);
  check(task !== undefined && (task === election ? type === undefined : type === task.event.type), property, text);
  const load = loadOf(ensemble, elected);
  const onStates = ensemble
    .requests(brokerId, (operation) => 'path' in operation && operation.path.includes('/partitions'))
    .filter(({ packet }) => packet.sentUs >= task.fromUs && packet.sentUs < task.untilUs);
  const isReading = task === election ? load.endUs === Infinity : isInProgress && onStates.length === 0;
  const writes = writesIn(ensemble, task);
  const queued = (active === null ? [] : mapValues(active.channels)).flatMap((channel) => channel.queue);
  const hasSent = ensemble.messages.some(
    ({ from, message, sentUs }) =>
      from === elected.host && sentUs >= task.fromUs && message.kind === 'request' && message.api === 'LeaderAndIsr',
  );
  const isTrue = {
    read: read === 'active' ? isReading : !isReading || !isInProgress || task !== election,
    write: {
      pending: isInProgress,
      active: isInProgress && read === 'done',
      done: writes.length > 0,
      skipped: writes.length === 0,
    }[write ?? ''],
    send: {
      pending: isInProgress,
      active: queued.some(({ api }) => api === 'LeaderAndIsr') || (isInProgress && hasSent),
      done: (hasSent || task.requests.length > 0) && !task.requests.some((request) => queued.includes(request)),
      skipped: isInProgress ? !hasSent : task.requests.length === 0,
    }[send ?? ''],
  };
  check(Object.values(isTrue).every(Boolean), property, `${text}, but ${JSON.stringify(isTrue)}`);
  const [, leaderCount] = /It elected ([\d,]+)/.exec(text) ?? [];
  const electedCount = writes.filter((event) => event.type === 'LeaderElected' && event.leader >= 0).length;
  check(
    leaderCount === undefined || countIn(leaderCount) === electedCount,
    'the controller counts its elections',
    `${text}, but ${electedCount}`,
  );
  const bar = box.querySelector('[role=progressbar]');
  if (bar === null)
    return check(read !== 'active' || task !== election, 'a loading controller has a progress bar', text);
  const [done, total] = [numberAt(bar, 'aria-valuenow'), numberAt(bar, 'aria-valuemax')];
  const label = bar.getAttribute('aria-label')?.replaceAll(',', '') ?? '';
  const isReal = label.endsWith('reads')
    ? done === load.doneCount && isTotalOf(ensemble, load, total)
    : isProgressOfWrites(ensemble, brokerId, { done, total });
  check(
    isReal && numbersIn(label).join() === `${done},${total}`,
    'the progress bar is made of real requests',
    `${text}, but ${JSON.stringify(load)}`,
  );
}

/** The controller's pending call must consist of that many writes, and ZooKeeper must have answered the first of them. */
function isProgressOfWrites(
  ensemble: EnsembleOracle,
  brokerId: number,
  { done, total }: { readonly done: number; readonly total: number },
): boolean {
  const answered = new Set(
    ensemble.messages.flatMap((sent) =>
      sent.request?.message.kind === 'zkRequest' && ensemble.isReceived(sent) ? [sent.request.message.operation] : [],
    ),
  );
  return (ensemble.broker(brokerId)?.session.calls ?? []).some(
    ({ call: { operations }, results }) =>
      operations.length === total &&
      results.length === done &&
      operations.every((one) => partsOf(one).some(({ op }) => op === 'setData' || op === 'create')) &&
      operations
        .slice(0, done)
        .every((one) => [...answered].some((other) => JSON.stringify(other) === JSON.stringify(one))),
  );
}
