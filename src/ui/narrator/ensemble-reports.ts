import { brokerIdOf } from '../../engine/metadata/hosts.ts';
import { isServing } from '../../projection/leading-replica.ts';
import type { EnsembleView } from '../../projection/quorum/ensemble-view.ts';
import { majorityOf } from '../../projection/quorum/raft-view.ts';
import { sessionStateOf } from '../../projection/quorum/session-state.ts';
import { workingPartitionsOf } from '../../projection/quorum/working-partitions.ts';
import type { ReportSubject } from '../../projection/story/narration/report-subject.ts';
import { messagesSince } from '../../projection/story/narration/report.ts';
import { canElectQuorumLeader } from '../../projection/story/narration/server-progress.ts';
import type { StoryView } from '../../projection/story/story-view.ts';
import { hasQuorum, type BrokerView, type PartitionView, type View } from '../../projection/view.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { controlMessageOf } from '../stage/controllers/parts/control-label.ts';
import type { CloseUpReport } from './close-up-report.ts';
import { controlEvent, controlState, controlStep, quorumOutage } from './control-plane-reports.ts';

type Texts = PanelDictionary['controllersReports']['zookeeper'];

/** A rejection has the headline for this long. */
const REJECTION_US = 6_000_000;

interface Shown {
  readonly view: View;
  readonly story: StoryView;
  readonly partition: PartitionView | null;
}

const CONTROLLER_ZNODE: readonly ReportSubject[] = [
  { kind: 'znode', name: '/controller' },
  { kind: 'znode', name: '/controller_epoch' },
  { kind: 'watch', name: '/controller' },
];

/** Returns what is true of ZooKeeper and the controller, the most important first. */
export function ensembleReports(shown: Shown, ensemble: EnsembleView, texts: Texts): readonly CloseUpReport[] {
  const { view } = shown;
  const count = view.quorum.servers.length;
  if (!hasQuorum(view.quorum)) {
    const { writable } = workingPartitionsOf(view);
    const text = canElectQuorumLeader(view)
      ? texts.electing(writable)
      : texts.noMajority(majorityOf(count), count, writable);
    return [quorumOutage(text, 'ensemble')];
  }
  return [
    ...rejectionReports(shown, texts),
    ...electionReports(view, ensemble, texts),
    ...taskReports(view, ensemble, texts),
    ...silenceReports(view, ensemble, texts),
    ...stateReports(shown, ensemble, texts),
  ];
}

function rejectionReports({ view, story }: Shown, texts: Texts): readonly CloseUpReport[] {
  const idOf = (host: string): number => brokerIdOf(view.run.servers, host) ?? -1;
  return messagesSince(story, view.nowUs - REJECTION_US).flatMap((shown) => {
    const message = controlMessageOf(shown);
    const { client, server, sentUs } = shown;
    const about = [...CONTROLLER_ZNODE, { kind: 'machine', host: client }] as const;
    if (message.type === 'staleEpoch')
      return controlEvent(texts.rejected(idOf(server), idOf(client)), sentUs, ...about);
    const isFenced = message.type === 'result' && message.outcome === 'fenced';
    return isFenced ? controlEvent(texts.fenced(idOf(client)), sentUs, ...about) : [];
  });
}

function electionReports(
  view: View,
  { brokers, controller, deletions }: EnsembleView,
  texts: Texts,
): readonly CloseUpReport[] {
  const deletion = deletions.find(({ path }) => path === '/controller');
  const atUs = deletion?.atUs ?? 0;
  if (controller?.status === 'unaware')
    return [controlStep(texts.won(controller.brokerId, controller.epoch), atUs, ...CONTROLLER_ZNODE)];
  // Without a broker that could take over, the cluster's story says what to restart.
  if (controller !== null || deletion === undefined || !view.brokers.some(({ process }) => isServing(process)))
    return [];
  const racing = view.brokers.filter(
    ({ brokerId, process }) =>
      process !== 'paused' && brokers.some((one) => one.brokerId === brokerId && one.isClaiming),
  );
  const text =
    racing.length > 0 ? texts.race(racing.map(({ brokerId }) => brokerId)) : texts.controllerGone(deletion.hasExpired);
  return [controlStep(text, atUs, ...CONTROLLER_ZNODE, 'session')];
}

/** Returns the brokers whose znode belongs to a session that gets no pings. */
function silentBrokersOf(view: View, { brokers }: EnsembleView): readonly BrokerView[] {
  return view.brokers.filter((broker) =>
    brokers.some((one) => one.brokerId === broker.brokerId && sessionStateOf(view, broker, one) === 'silent'),
  );
}

function taskReports(view: View, ensemble: EnsembleView, texts: Texts): readonly CloseUpReport[] {
  const { controller, deletions } = ensemble;
  const silent = silentBrokersOf(view, ensemble);
  const broker = view.brokers.find(({ brokerId }) => brokerId === controller?.brokerId);
  if (controller?.status !== 'active' || broker === undefined || silent.includes(broker)) return [];
  const { task, brokerId } = controller;
  const about = ['controllerSteps', { kind: 'machine', host: broker.host }] as const;
  if (task?.trigger === 'elected' && task.read === 'active')
    return [controlStep(texts.loading(brokerId, task.progress?.total ?? 0), task.sinceUs, ...about)];
  if (task?.write === 'active')
    return [controlStep(texts.writing(task.trigger === 'topics'), task.sinceUs, ...about, 'leader', 'isr')];
  const unread = deletions.findLast(
    ({ path, atUs }) =>
      path.startsWith('/brokers/ids/') && (task === null || task.sinceUs < atUs || task.read !== 'done'),
  );
  const goneId = Number(unread?.path.split('/').at(-1));
  if (unread !== undefined && task?.trigger !== 'topics' && !view.metadata.liveBrokers.includes(goneId)) {
    const znodes = ['/brokers/ids', unread.path].map((name) => ({ kind: 'znode', name }) as const);
    const text = texts.brokerGone(goneId, unread.hasExpired, brokerId);
    return [controlStep(text, unread.atUs, ...znodes, { kind: 'watch', name: '/brokers/ids' }, 'session')];
  }
  // A request to a broker that cannot be reached is retried without end.
  const canReachAll = view.links.length === 0 && silent.length === 0;
  return task?.send === 'active' && canReachAll ? [controlStep(texts.sending, task.sinceUs, ...about)] : [];
}

/** The controller comes first, because nothing is done about any other broker without it. */
function silenceReports(view: View, ensemble: EnsembleView, texts: Texts): readonly CloseUpReport[] {
  const isController = (id: number): boolean => id === ensemble.controller?.brokerId;
  // The cluster's story explains what a restarted broker waits for.
  return silentBrokersOf(view, ensemble)
    .filter(({ process }) => process !== 'starting' && process !== 'stopped')
    .sort((a, b) => Number(isController(b.brokerId)) - Number(isController(a.brokerId)))
    .map(({ brokerId, host }) =>
      controlStep(
        texts.silent(brokerId, isController(brokerId)),
        0,
        { kind: 'session', host },
        { kind: 'machine', host },
        { kind: 'znode', name: isController(brokerId) ? '/controller' : `/brokers/ids/${brokerId}` },
      ),
    );
}

function stateReports(
  { view, partition }: Shown,
  { controller }: EnsembleView,
  texts: Texts,
): readonly CloseUpReport[] {
  const { servers, inQuorumCount } = view.quorum;
  const replaced = view.brokers.filter(
    ({ isController, brokerId }) => isController && brokerId !== controller?.brokerId,
  );
  const host = view.brokers.find(({ brokerId }) => brokerId === controller?.brokerId)?.host ?? '';
  const ofSubjects = [
    ...(servers.length > 1
      ? [controlState(texts.ensemble(majorityOf(servers.length), servers.length, inQuorumCount), 'ensemble')]
      : []),
    ...(partition === null
      ? []
      : [
          controlState(texts.state(partition.key), 'isr', 'leader', {
            kind: 'znode',
            name: `/brokers/topics/${partition.topic}/partitions/${partition.partition}/state`,
          }),
        ]),
    controlState(texts.session, 'session', 'znode'),
  ];
  return [
    ...replaced.map((one) =>
      controlState(texts.replaced(one.brokerId), 'controlPlane', { kind: 'machine', host: one.host }),
    ),
    ...(controller?.status === 'active'
      ? [
          controlState(
            texts.idle(controller.brokerId),
            'controlPlane',
            'controllerSteps',
            'watch',
            ...CONTROLLER_ZNODE,
            { kind: 'machine', host },
          ),
        ]
      : []),
    ...ofSubjects.map((report): CloseUpReport => ({ ...report, rank: 'subject' })),
  ];
}
