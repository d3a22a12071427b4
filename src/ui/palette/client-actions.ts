import type { Playground } from '../../app/playground.ts';
import { offeredLevels, showLevel } from '../../app/store/levels.ts';
import { showClient, showPanel } from '../../app/store/panels.ts';
import { setUiState, type PlaygroundStore } from '../../app/store/playground-store.ts';
import { focusKey } from '../../app/store/selectors.ts';
import type { ProducerView } from '../../projection/machines-view.ts';
import { otherProtocolChoice } from '../context/other-choices.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { sendCommands } from '../menus/use-send.ts';
import { mayCall, TRANSACTION_CALLS } from '../panels/clients/transaction-calls.ts';
import { withSubject, type ActionDraft, type PaletteAction } from './action.ts';
import { controlAction } from './focus-control.ts';
import { focusControl } from '../interactions/focus-control.ts';

const PRODUCER_CONFIGS = [
  'linger.ms',
  'batch.size',
  'max.in.flight.requests.per.connection',
  'buffer.memory',
  'compression.type',
  'acks',
  'enable.idempotence',
];
const CONSUMER_CONFIGS = [
  'max.poll.records',
  'max.poll.interval.ms',
  'fetch.min.bytes',
  'fetch.max.wait.ms',
  'isolation.level',
];

/** Returns the Clients panel's actions. Those that need a value open the panel and focus the control. */
export function clientActions(playground: Playground, strings: PanelDictionary): readonly PaletteAction[] {
  const { producers, consumers } = playground.store.getState().view;
  const groups = new Map(consumers.flatMap(({ group, host }) => (group === null ? [] : [[group, host] as const])));
  return [
    ...producers.flatMap((row) =>
      withSubject(row.host, [
        ...producerActions(playground, strings, row.host),
        ...transactionActions(playground, strings, row),
      ]),
    ),
    ...[...groups].flatMap(([group, member]) =>
      withSubject(strings.palette.group(group), groupActions(playground, strings, { group, member })),
    ),
    ...withSubject(strings.panel.tabs.clients, followActions(playground, strings)),
  ];
}

/**
 * Returns a factory for actions that focus a client's control by label. A conditional control names a fallback control
 * that reveals it.
 */
function controlsOf(
  playground: Playground,
  host: string,
  show: (store: PlaygroundStore, host: string) => void = showClient,
): (hint: string, label: string, otherwise?: string) => ActionDraft {
  return (hint, label, otherwise = label) => ({
    ...controlAction(playground, {
      icon: 'gear',
      label,
      hint,
      instead: [otherwise],
      open: () => show(playground.store, host),
    }),
    does: 'clients',
  });
}

function producerActions(playground: Playground, { clients }: PanelDictionary, host: string): readonly ActionDraft[] {
  const control = controlsOf(playground, host);
  const onCloseUp = controlsOf(playground, host, (store) =>
    showLevel(store, { level: 'producer', chosenProducer: host }),
  );
  return [
    ...[clients.rate, clients.rhythm, clients.keys, clients.skew, clients.lines].map((label) =>
      control(clients.workload, label),
    ),
    ...[clients.burst, clients.rampTo, clients.rampOver].map((label) => control(clients.rhythm, label, clients.rhythm)),
    control(clients.workload, clients.valueSize, clients.lines),
    ...(offeredLevels(playground.store.getState()).includes('producer') ? PRODUCER_CONFIGS : []).map((name) =>
      onCloseUp(clients.configs, name),
    ),
  ];
}

/**
 * Returns the transaction calls that the producer currently accepts. They also open the panel, which shows the result.
 */
function transactionActions(
  playground: Playground,
  { clients }: PanelDictionary,
  { host, transactionState: state }: ProducerView,
): readonly ActionDraft[] {
  if (state === null) return [];
  const calls = TRANSACTION_CALLS.filter((call) => mayCall(state, call)).map((call): ActionDraft => {
    const press = (): void => {
      playground.requestExplanation(null);
      showClient(playground.store, host);
      sendCommands(playground, [{ type: `${call}Transaction`, client: host }]);
    };
    return { id: call, icon: 'layers', text: clients[call], hint: clients.transaction, does: 'clients', press };
  });
  const hasOffsets =
    state === 'IN_TRANSACTION' && playground.store.getState().view.consumers.some((row) => row.group !== null);
  return hasOffsets ? [...calls, controlsOf(playground, host)(clients.transaction, clients.sendOffsets)] : calls;
}

function groupActions(
  playground: Playground,
  { clients, dialog }: PanelDictionary,
  of: { readonly group: string; readonly member: string },
): readonly ActionDraft[] {
  const control = controlsOf(playground, of.member);
  const { view, status } = playground.store.getState();
  const protocol = view.groups.find((row) => row.groupId === of.group)?.protocol;
  const made = [
    ...[dialog.processing, clients.failures, dialog.commits].map((label) => control(clients.memberControls, label)),
    ...CONSUMER_CONFIGS.map((name) => control(clients.consumerConfigs, name)),
    ...(protocol === 'classic' ? [control('partition.assignment.strategy', clients.assignor)] : []),
  ];
  if (protocol === undefined || status?.scenarios.some((one) => one.name === view.run.scenario) !== true) return made;
  const press = (): void => playground.openScenario(otherProtocolChoice(playground.store.getState(), protocol));
  return [...made, { id: 'protocol', icon: 'play', text: clients.playOtherProtocol[protocol], hint: 'KIP-848', press }];
}

function followActions(playground: Playground, { clients }: PanelDictionary): readonly ActionDraft[] {
  const { store } = playground;
  const key = focusKey(store.getState());
  const { record } = store.getState().uiState.clients;
  const follow = (): void => {
    playground.requestExplanation(null);
    showPanel(store, 'clients');
    focusControl([clients.follow]);
  };
  const stop = (): void => setUiState(store, { clients: { ...store.getState().uiState.clients, record: null } });
  return [
    ...(key === null
      ? []
      : [
          {
            id: 'follow',
            icon: 'eye',
            text: `${clients.followOffset(key)}…`,
            hint: clients.follow,
            press: follow,
          } as const,
        ]),
    ...(record === null
      ? []
      : [
          { id: 'unfollow', icon: 'cross', text: clients.stopFollowing, hint: clients.oneRecord, press: stop } as const,
        ]),
  ];
}
