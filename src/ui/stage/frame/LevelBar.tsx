import { useMemo, type ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { showLevel } from '../../../app/store/levels.ts';
import { setUiState } from '../../../app/store/playground-store.ts';
import {
  focusPartition,
  isFirstScreen,
  isTaught,
  showsExerciseResults,
  showsNetwork,
  showsPlainLogs,
} from '../../../app/store/selectors.ts';
import { select } from '../../../app/store/selection.ts';
import { diskBrokerOf } from '../../../app/store/shown-disk.ts';
import { sendersOf, shownSender } from '../../../app/store/shown-producer.ts';
import { EVERY_TOPIC } from '../../../scenario/links/view-state.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useIsPhone } from '../../interactions/use-is-phone.ts';
import { LEVEL_DECLARATIONS } from './levels.ts';
import { LevelTabs } from './LevelTabs.tsx';
import { ControlPlanePill } from '../simple/TopicLine.tsx';
import { below } from '../shared/CardParts.tsx';

/** The tabs of the levels, and the menu that chooses what the open level shows. */
export function LevelBar() {
  return (
    <div className="level-bar">
      <LevelTabs />
      <Subject />
    </div>
  );
}

/** Beside a lesson, a phone has no room for the bar. Its levels are in the header's menu, and its subject is on the stage. */
export function SubjectOnStage() {
  const isPhone = useIsPhone();
  return usePlayground(({ uiState }) => uiState.hasLeft) && isPhone ? <Subject /> : null;
}

function Subject() {
  const level = usePlayground((state) => state.uiState.level);
  if (usePlayground((state) => showsExerciseResults(state) || showsPlainLogs(state) || showsNetwork(state)))
    return null;
  const Menu = SUBJECT_MENUS[LEVEL_DECLARATIONS[level].subject];
  return <Menu />;
}

const SUBJECT_MENUS = {
  topics: TopicFilter,
  topic: TopicChoice,
  partition: PartitionChoice,
  replica: ReplicaChoice,
  producer: ProducerChoice,
  controlPlane: ControlPlanePill,
} as const;

function TopicFilter() {
  const { store } = usePage().playground;
  const { levels } = useStrings();
  const topics = usePlayground(({ view }) => view.topics);
  const filter = usePlayground(({ uiState }) => uiState.topicFilter);
  const options = [
    { value: '', text: levels.allTopics, isInternal: false },
    { value: EVERY_TOPIC, text: levels.withInternalTopics, isInternal: true },
    ...topics.map(({ topic, internal }) => ({ value: topic, text: topic, isInternal: internal })),
  ];
  const chosen = options.find(({ value }) => value === filter) ?? { value: '', text: levels.allTopics };
  return (
    <SubjectMenu
      label={levels.topicFilter}
      value={chosen.value}
      options={options}
      onChoose={(value) => setUiState(store, { topicFilter: value === '' ? null : value })}
    >
      {chosen.text}
    </SubjectMenu>
  );
}

function TopicChoice() {
  const { store } = usePage().playground;
  const { simple } = useStrings().stage;
  const topics = usePlayground(({ view }) => view.topics);
  const topic = usePlayground((state) => focusPartition(state)?.topic);
  if (topic === undefined) return null;
  return (
    <>
      <SubjectMenu
        label={simple.topic}
        value={topic}
        options={topics.map((row) => ({ value: row.topic, text: row.topic, isInternal: row.internal }))}
        onChoose={(value) => {
          select(store, { kind: 'topic', topic: value });
          setUiState(store, { chosenPartition: `${value}-0` });
        }}
      >
        {simple.topic} <b>{topic}</b>
      </SubjectMenu>
      <MenuOfSubject name={topic} target={{ kind: 'topic', topic }} />
    </>
  );
}

function PartitionChoice() {
  const { store } = usePage().playground;
  const { simple } = useStrings().stage;
  const partitions = usePlayground(({ view }) => view.partitions);
  const focus = usePlayground(focusPartition);
  const options = useMemo(
    () => partitions.map(({ key, topic }) => ({ value: key, text: key, isInternal: topic.startsWith('__') })),
    [partitions],
  );
  if (focus === null) return null;
  return (
    <>
      <SubjectMenu
        label={simple.pick}
        value={focus.key}
        options={options}
        onChoose={(key) => select(store, { kind: 'partition', key })}
      >
        <span className="subject-kind">{simple.topic} </span>
        <b>{focus.topic}</b> · {simple.partition(focus.partition)}
      </SubjectMenu>
      <MenuOfSubject name={focus.key} target={{ kind: 'partition' }} />
    </>
  );
}

function ReplicaChoice() {
  const { store } = usePage().playground;
  const { levels, stage } = useStrings();
  const partitions = usePlayground(({ view }) => view.partitions);
  const focus = usePlayground(focusPartition);
  const brokerId = usePlayground((state) => (focus === null ? -1 : diskBrokerOf(state, focus)));
  const options = useMemo(
    () =>
      partitions.flatMap(({ key, topic, replicas }) =>
        replicas.map((id) => ({
          value: `${key} ${id}`,
          text: `${key} · ${stage.broker(id)}`,
          isInternal: topic.startsWith('__'),
        })),
      ),
    [partitions, stage],
  );
  if (focus === null) return null;
  const choose = (value: string): void => {
    const [chosenPartition = '', id] = value.split(' ');
    showLevel(store, { level: 'disk', chosenPartition, chosenBroker: Number(id) });
  };
  return (
    <SubjectMenu label={levels.replica} value={`${focus.key} ${brokerId}`} options={options} onChoose={choose}>
      <b>{focus.key}</b> · {stage.broker(brokerId)}
    </SubjectMenu>
  );
}

function ProducerChoice() {
  const { store } = usePage().playground;
  const { levels } = useStrings();
  const names = usePlayground(
    useShallow(({ view }) => Object.fromEntries(sendersOf(view).map(({ host, name }) => [host, name]))),
  );
  const host = usePlayground((state) => shownSender(state)?.host);
  if (host === undefined) return null;
  return (
    <SubjectMenu
      label={levels.producer}
      value={host}
      options={Object.entries(names).map(([value, text]) => ({ value, text, isInternal: false }))}
      onChoose={(chosenProducer) => setUiState(store, { chosenProducer })}
    >
      <b>{names[host]}</b>
    </SubjectMenu>
  );
}

interface MenuOfSubjectProps {
  readonly name: string;
  readonly target: { readonly kind: 'partition' } | { readonly kind: 'topic'; readonly topic: string };
}

function MenuOfSubject({ name, target }: MenuOfSubjectProps) {
  const { store } = usePage().playground;
  const { stage } = useStrings();
  if (usePlayground((state) => isFirstScreen(state) || !isTaught(state, 'menus'))) return null;
  return (
    <button
      type="button"
      className="btn icon ghost"
      aria-label={stage.menuOf(name)}
      title={stage.menuOf(name)}
      aria-haspopup="menu"
      onClick={(event) => setUiState(store, { menu: { ...target, at: below(event) } })}
    >
      <Icon name="gear" size={14} />
    </button>
  );
}

interface SubjectMenuProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly { readonly value: string; readonly text: string; readonly isInternal: boolean }[];
  readonly onChoose: (value: string) => void;
  readonly children: ReactNode;
}

/** Shows the subject's name under a transparent native list, which stays usable with thousands of partitions. */
function SubjectMenu({ label, value, options, onChoose, children }: SubjectMenuProps) {
  const { levels } = useStrings();
  // Neither the first screen nor a lesson for beginners has explained the internal topics.
  const hasInternal = usePlayground(
    (state) => !isFirstScreen(state) && (state.uiState.revealed?.taught ?? null) === null,
  );
  const [own, internal] = [false, true].map((isInternal) =>
    options
      .filter((one) => one.isInternal === isInternal && (!isInternal || hasInternal))
      .map((one) => (
        <option key={one.value} value={one.value}>
          {one.text}
        </option>
      )),
  ) as [ReactNode[], ReactNode[]];
  if (own.length + internal.length <= 1)
    return (
      <span className="level-subject">
        <span>{children}</span>
      </span>
    );
  return (
    <span className="level-subject">
      <span aria-hidden="true">{children}</span>
      <Icon name="chevronDown" size={10} />
      <select aria-label={label} value={value} onChange={(event) => onChoose(event.currentTarget.value)}>
        {own}
        {internal.length === 0 ? null : <optgroup label={levels.internalTopics}>{internal}</optgroup>}
      </select>
    </span>
  );
}
