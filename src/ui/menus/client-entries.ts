import type { ViewportPoint } from '../../app/store/menus-and-dialogs.ts';
import { showClient, showPanel } from '../../app/store/panels.ts';
import { setUiState, type PlaygroundStore } from '../../app/store/playground-store.ts';
import { select } from '../../app/store/selection.ts';
import { clientConfigValue } from '../../projection/configs/config-rows.ts';
import type { ConsumerView, ProducerView } from '../../projection/machines-view.ts';
import { underLoad } from '../../scenario/built-in/under-load.ts';
import { runFromStart } from '../../scenario/links/run-from-start.ts';
import type { Selected } from '../../scenario/links/view-state.ts';
import { focusControl } from '../interactions/focus-control.ts';
import { ACKS_VALUES, setAcks, setIdempotence } from '../messages/producer-commands.ts';
import { canReplaceRun } from './mode-switch.ts';
import { offersComparison, openComparison } from './open-comparison.ts';
import { sendAddition } from './send-addition.ts';
import { addMember } from './topic-commands.ts';
import {
  inspectItem,
  issuing,
  only,
  SEPARATOR,
  type MenuContext,
  type MenuEntry,
  type MenuItem,
  type Submenu,
} from './menu-entries.ts';
import { sampleRecords } from './sample-records.ts';
import { sendCommands } from './use-send.ts';

/** Returns the entries that only a producer or a consumer has. */
export function clientEntries(context: MenuContext, host: string): readonly MenuEntry[] {
  const producer = context.view.producers.find((row) => row.host === host);
  if (producer !== undefined) return producerEntries(context, producer);
  const consumer = context.view.consumers.find((row) => row.host === host);
  return consumer === undefined ? [] : consumerEntries(context, consumer);
}

const LINGER_VALUES_MS = ['0', '5', '100', '1000', '3000'];
const CODECS = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];

function producerEntries(context: MenuContext, producer: ProducerView): readonly MenuEntry[] {
  const { playground, strings, view } = context;
  const { store } = playground;
  const { host } = producer;
  const setting = (name: string, values: readonly string[], ...more: readonly MenuEntry[]): Submenu => {
    const current = clientConfigValue(view, host, name) ?? '';
    const choice = (value: string): MenuItem => ({
      id: value,
      icon: 'check',
      text: value,
      isChosen: value === current,
      ...issuing(
        context,
        value === current ? [] : [{ type: 'alterProducer', client: host, configs: { [name]: value } }],
      ),
    });
    return { id: name, icon: 'gear', text: name, hint: current, entries: () => [...values.map(choice), ...more] };
  };
  return [
    {
      id: 'send',
      does: 'send',
      icon: 'send',
      text: strings.stageMenu.send,
      needsPage: true,
      press: () => {
        showClient(store, host);
        focusControl([strings.stage.messages.sendBox]);
      },
    },
    ...samplesItem(context, producer),
    ...underLoadItem(context),
    acksSubmenu(context, producer),
    setting('linger.ms', lingerValues(context, host)),
    setting(
      'compression.type',
      CODECS,
      ...only<MenuEntry>(offersComparison(store.getState()), SEPARATOR, {
        id: 'compareCodecs',
        icon: 'layers',
        text: strings.codecs.open,
        needsPage: true,
        press: () => openComparison(store, host),
      }),
    ),
    quotaItem(context, { kind: 'machine', host }),
  ];
}

/** The default cluster has no limits, so the item opens a cluster like it on small machines. */
function underLoadItem({ playground, strings, view }: MenuContext): readonly MenuItem[] {
  return only<MenuItem>(view.run.scenario === 'default-cluster' && canReplaceRun(playground), {
    id: 'underLoad',
    icon: 'chart',
    text: strings.stageMenu.underLoad,
    hint: strings.stageMenu.underLoadHint,
    needsPage: true,
    press: () => playground.openRun(runFromStart(underLoad(view.run.mode), { stage: 'cluster' })),
  });
}

function quotaItem({ playground, strings }: MenuContext, selected: Selected): MenuItem {
  return {
    id: 'quota',
    icon: 'hourglass',
    text: strings.quota.open,
    does: { type: 'alterClientQuotas' },
    needsPage: true,
    press: () => setUiState(playground.store, { dialog: 'quota', selected }),
  };
}

/** Returns the usual values with the timing profile's and the current one, so that the user can return to either. */
function lingerValues({ view }: MenuContext, host: string): readonly string[] {
  const own = [view.configs.timing.producer['linger.ms'], clientConfigValue(view, host, 'linger.ms')];
  return [...new Set([...LINGER_VALUES_MS, ...own.flatMap((value) => value ?? [])])].toSorted(
    (a, b) => Number(a) - Number(b),
  );
}

function acksSubmenu(context: MenuContext, { host, acks, idempotent, process }: ProducerView): Submenu {
  const { producer } = context.strings.stage.partitions;
  const current = acks === -1 ? 'all' : String(acks);
  const entries = (): readonly MenuEntry[] => [
    ...ACKS_VALUES.map((value): MenuItem => ({
      id: value,
      icon: 'check',
      text: producer.acks[value],
      isChosen: value === current,
      ...issuing(context, value === current ? [] : [setAcks(host, value)]),
    })),
    SEPARATOR,
    ...only(process === 'running', {
      id: 'idempotence',
      icon: 'shield',
      text: producer.idempotence(!idempotent),
      ...issuing(context, [setIdempotence(host, !idempotent)]),
    }),
  ];
  return { id: 'acks', icon: 'gear', text: 'acks', hint: current, entries };
}

/** The rates that producers had when this menu paused them. Only the Partitions level is sent the rate of a paused producer. */
const pausedRates = new WeakMap<PlaygroundStore, ReadonlyMap<string, number>>();

function samplesItem({ playground, strings, view }: MenuContext, producer: ProducerView): readonly MenuItem[] {
  const { store } = playground;
  const { host, topic } = producer;
  const { focus } = store.getState();
  const rate = focus?.buffers[host]?.recordsPerSecond;
  if (rate === undefined || producer.process !== 'running') return [];
  const { pauseSamples, resumeSamples } = strings.stage.partitions.producer;
  const rateKey = `${view.run.scenario} ${host}`;
  if (rate > 0) {
    const press = (): void => {
      pausedRates.set(store, new Map(pausedRates.get(store)).set(rateKey, rate));
      sendCommands(playground, [{ type: 'alterProducer', client: host, workload: { recordsPerSecond: 0 } }]);
    };
    return [{ id: 'pauseSamples', icon: 'pause', text: pauseSamples, does: 'clients', press }];
  }
  const before =
    focus?.lanes?.samples.find((row) => row.host === host)?.recordsPerSecond ??
    pausedRates.get(store)?.get(rateKey) ??
    0;
  const isFirst = before === 0 && producer.sampleKeys === undefined;
  const others = { producers: view.producers.filter((row) => row !== producer) };
  const workload = { recordsPerSecond: before || 1, ...(isFirst ? sampleRecords(others, { name: host, topic }) : {}) };
  return [
    {
      id: 'resumeSamples',
      icon: 'play',
      text: isFirst ? strings.stageMenu.sendSamples : resumeSamples,
      does: 'clients',
      press: () => sendCommands(playground, [{ type: 'alterProducer', client: host, workload }]),
    },
  ];
}

function consumerEntries(context: MenuContext, consumer: ConsumerView): readonly MenuEntry[] {
  const { playground, strings } = context;
  const { host, process, share, application } = consumer;
  const { clients } = strings;
  const type = application.isPaused ? 'resumeConsumer' : 'pauseConsumer';
  const call = application.isPaused ? 'resume' : 'pause';
  return [
    {
      id: 'code',
      icon: 'terminal',
      text: strings.stageMenu.code,
      needsPage: true,
      press: () => {
        select(playground.store, { kind: 'machine', host });
        showPanel(playground.store, 'code');
      },
    },
    ...only(process === 'running' && application.status !== 'closing', {
      id: type,
      icon: application.isPaused ? 'play' : 'pause',
      text: clients[call],
      // KafkaShareConsumer has no pause(): its application just stops polling.
      hint: share === undefined ? clients[`${call}Hint`] : '',
      ...issuing(context, [{ type, client: host }]),
    }),
    quotaItem(context, { kind: 'machine', host }),
  ];
}

/** Returns the menu of a consumer group or a share group. `at` is where a member's menu opens. */
export function groupEntries(context: MenuContext, group: string, at: ViewportPoint): readonly MenuEntry[] {
  const { playground, strings, view } = context;
  const { store } = playground;
  const { stageMenu } = strings;
  const members = view.consumers.filter((row) => (row.group ?? row.share?.spec.group) === group);
  const isShareGroup = view.shareGroups.some(({ groupId }) => groupId === group) || members[0]?.share !== undefined;
  const committedKey = view.groups.find(({ groupId }) => groupId === group)?.offsets[0]?.key;
  const topic =
    members[0]?.topic ??
    view.partitions.find(({ key }) => key === committedKey)?.topic ??
    view.topics.find(({ internal }) => !internal)?.topic;
  const memberItem = ({ host, name, process }: ConsumerView): MenuItem => ({
    id: host,
    icon: 'laptop',
    text: name,
    hint: process === 'running' ? '' : strings.stage.processes[process],
    press: () => setUiState(store, { menu: { kind: 'machine', host, peer: null, at } }),
  });
  return [
    inspectItem(context, { kind: 'group', group }),
    ...only(topic !== undefined, {
      id: 'addConsumer',
      icon: 'plus',
      text: strings.header.addConsumer,
      does: 'clients',
      press: () => sendAddition(playground, (state) => [addMember(state.view, topic ?? '', group)]),
    }),
    ...only(members.length > 0, {
      id: 'members',
      icon: 'people',
      text: stageMenu.members,
      entries: () => members.map(memberItem),
    }),
    ...only(members.length > 0, quotaItem(context, { kind: 'group', group })),
    SEPARATOR,
    ...only(!isShareGroup, {
      id: 'reset',
      icon: 'undo',
      text: strings.palette.resetOffsets,
      does: 'admin',
      needsPage: true,
      press: () => setUiState(store, { dialog: 'resetOffsets', selected: { kind: 'group', group } }),
    }),
    {
      id: 'delete',
      icon: 'cross',
      text: stageMenu.deleteGroup,
      hint: members.some(({ process }) => process === 'running') ? stageMenu.deleteGroupHint : '',
      ...issuing(context, [{ type: 'deleteGroup', group }]),
    },
  ];
}
