import { useState } from 'react';
import type { PlaygroundState } from '../../app/store/playground-store.ts';
import { LIGHT_LOAD, smallConsumer, smallProducer } from '../../scenario/format/small-machines.ts';
import { usePage, usePlayground, useStrings } from '../context/playground-context.tsx';
import { topicInNeedOf } from '../menus/addition-commands.ts';
import { sampleRecords } from '../menus/sample-records.ts';
import { freeName } from '../menus/topic-commands.ts';
import { Field, Modal } from '../components/Modal.tsx';
import { Progress } from '../commands/Progress.tsx';
import { useCommand } from '../commands/use-command.ts';
import type { ConsumerSpec } from '../../engine/world/command-fields.ts';
import { shownGroup } from '../panels/clients/shown-client.ts';
import { CompareCodecsLink } from '../stage/producer/codecs/CompareCodecsLink.tsx';

function isOnSmallMachines({ view }: PlaygroundState): boolean {
  return view.run.hardware !== undefined;
}

export function AddProducerDialog() {
  const { playground } = usePage();
  const strings = useStrings();
  const { progress, give } = useCommand('byWorld');
  const [name, setName] = useState(usePlayground(({ view }) => freeName(view, 'producer-')));
  const [topic, setTopic] = useState(() => topicInNeedOf(playground.store.getState().view, 'producer') ?? '');
  const [acks, setAcks] = useState('all');
  const small = usePlayground(isOnSmallMachines) ? smallProducer(LIGHT_LOAD) : null;
  const [rate, setRate] = useState(String(small?.recordsPerSecond ?? 2));
  const [keys, setKeys] = useState(String(small?.keyCount ?? 6));
  const [codec, setCodec] = useState('none');
  const [transactionalId, setTransactionalId] = useState('');
  /** Transactions need an idempotent producer, which needs `acks=all`. */
  const chooseAcks = (value: string): void => {
    setAcks(value);
    if (value !== 'all') setTransactionalId('');
  };
  const submit = (): void =>
    give({
      type: 'addProducer',
      name,
      config: {
        ...(small === null
          ? sampleRecords(playground.store.getState().view, { name, topic, keyCount: Number(keys) })
          : { ...small, topic, keyCount: Number(keys) }),
        configs: {
          ...small?.configs,
          acks,
          ...(codec === 'none' ? {} : { 'compression.type': codec }),
          ...(acks === 'all' ? {} : { 'enable.idempotence': 'false' }),
          ...(transactionalId === '' ? {} : { 'transactional.id': transactionalId }),
        },
        recordsPerSecond: Number(rate),
      },
    });
  return (
    <Modal
      help="learn/faults"
      title={strings.dialog.addProducer}
      submit={strings.dialog.add}
      disabled={topic === '' || name === ''}
      onSubmit={submit}
    >
      <NameField value={name} onChange={setName} />
      <TopicField value={topic} onChange={setTopic} />
      <Field label={strings.dialog.acks}>
        <select value={acks} onChange={(event) => chooseAcks(event.currentTarget.value)}>
          <option value="all">all</option>
          <option value="1">1</option>
          <option value="0">0</option>
        </select>
      </Field>
      <Field label="compression.type" hint={strings.dialog.codecHint}>
        <select value={codec} onChange={(event) => setCodec(event.currentTarget.value)}>
          {['none', 'gzip', 'snappy', 'lz4', 'zstd'].map((each) => (
            <option key={each} value={each}>
              {each}
            </option>
          ))}
        </select>
      </Field>
      <CompareCodecsLink />
      <div className="field-row">
        <Field label={strings.dialog.rate} hint={strings.dialog.rateHint}>
          <input
            type="number"
            min={0}
            max={1000}
            step="any"
            value={rate}
            onChange={(event) => setRate(event.currentTarget.value)}
          />
        </Field>
        <Field label={strings.dialog.keys}>
          <input
            type="number"
            min={0}
            max={1000}
            value={keys}
            onChange={(event) => setKeys(event.currentTarget.value)}
          />
        </Field>
      </div>
      <Field label="transactional.id" hint={strings.dialog.transactionalHint}>
        <input
          value={transactionalId}
          disabled={acks !== 'all'}
          placeholder={strings.dialog.optional}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => setTransactionalId(event.currentTarget.value.trim())}
        />
      </Field>
      <Progress progress={progress} />
    </Modal>
  );
}

type Commit = 'auto' | 'beforeProcessing' | 'afterProcessing';

/**
 * Returns the default group: the one in the Clients panel, else that of the latest grouped consumer, else a new one.
 */
function defaultGroup(state: PlaygroundState): string {
  return shownGroup(state) ?? state.view.consumers.findLast((row) => row.group !== null)?.group ?? 'readers';
}

/** Returns the topic of the consumer that was added last, or else the first topic. */
function defaultTopic({ view }: PlaygroundState): string {
  const topics = view.topics.filter((row) => !row.internal).map((row) => row.topic);
  const latest = view.consumers.at(-1)?.topic;
  return topics.find((topic) => topic === latest) ?? topics[0] ?? '';
}

export function AddConsumerDialog() {
  const strings = useStrings();
  const consumers = usePlayground((state) => state.view.consumers);
  const { progress, give } = useCommand('byWorld');
  const [name, setName] = useState(usePlayground(({ view }) => freeName(view, 'consumer-')));
  const [topic, setTopic] = useState(usePlayground(defaultTopic));
  const [reset, setReset] = useState('earliest');
  const [isolation, setIsolation] = useState('read_uncommitted');
  const lookedAt = usePlayground(defaultGroup);
  const [group, setGroup] = useState(lookedAt);
  // A new member uses its group's protocol. A new group uses the run's default.
  const usesConsumerProtocol = usePlayground(({ view }) => {
    const known = view.groups.find((row) => row.groupId === group && row.members.length > 0);
    return known === undefined ? view.run.features.consumerGroupProtocol === true : known.protocol === 'consumer';
  });
  // Use the group's assignor, since any other would be rejected with INCONSISTENT_GROUP_PROTOCOL.
  const peer = consumers.find((row) => row.group === group)?.host;
  const strategy = usePlayground(
    ({ view }) => view.configs.clients.find((row) => row.name === peer)?.configs['partition.assignment.strategy'],
  );
  const [processingMs, setProcessingMs] = useState('0');
  const [commit, setCommit] = useState<Commit>('auto');
  const isSmall = usePlayground(isOnSmallMachines);
  const config: ConsumerSpec = {
    configs: {
      ...(isSmall ? smallConsumer(group).configs : {}),
      'auto.offset.reset': reset,
      ...(isolation === 'read_committed' ? { 'isolation.level': isolation } : {}),
      ...(strategy === undefined ? {} : { 'partition.assignment.strategy': strategy }),
      ...(group !== '' && usesConsumerProtocol ? { 'group.protocol': 'consumer' } : {}),
    },
    topic,
    ...(group === '' ? {} : { group, ...(commit === 'auto' ? {} : { commit }) }),
    ...(Number(processingMs) > 0 ? { processingMs: Number(processingMs) } : {}),
  };
  return (
    <Modal
      help="learn/faults"
      title={strings.dialog.addConsumer}
      submit={strings.dialog.add}
      disabled={topic === '' || name === ''}
      onSubmit={() => give({ type: 'addConsumer', name, config })}
    >
      <NameField value={name} onChange={setName} />
      <TopicField value={topic} onChange={setTopic} />
      <Field label={strings.dialog.group} hint={strings.dialog.groupHint}>
        <input
          value={group}
          spellCheck={false}
          autoComplete="off"
          onChange={(event) => setGroup(event.currentTarget.value.trim())}
        />
      </Field>
      <div className="field-row">
        <Field label={strings.dialog.processing}>
          <input
            type="number"
            min={0}
            max={60_000}
            value={processingMs}
            onChange={(event) => setProcessingMs(event.currentTarget.value)}
          />
        </Field>
        <Field label={strings.dialog.commits}>
          <select
            value={commit}
            disabled={group === ''}
            onChange={(event) => setCommit(event.currentTarget.value as Commit)}
          >
            {(['auto', 'beforeProcessing', 'afterProcessing'] as const).map((each) => (
              <option key={each} value={each}>
                {strings.dialog.commitKinds[each]}
              </option>
            ))}
          </select>
        </Field>
      </div>
      <div className="field-row">
        <Field label={strings.dialog.offsetReset}>
          <select value={reset} onChange={(event) => setReset(event.currentTarget.value)}>
            <option value="earliest">earliest</option>
            <option value="latest">latest</option>
          </select>
        </Field>
        <Field label="isolation.level">
          <select value={isolation} onChange={(event) => setIsolation(event.currentTarget.value)}>
            <option value="read_uncommitted">read_uncommitted</option>
            <option value="read_committed">read_committed</option>
          </select>
        </Field>
      </div>
      <Progress progress={progress} />
    </Modal>
  );
}

function NameField({ value, onChange }: { readonly value: string; readonly onChange: (value: string) => void }) {
  const strings = useStrings();
  return (
    <Field label={strings.dialog.name}>
      <input
        value={value}
        spellCheck={false}
        autoComplete="off"
        onChange={(event) => onChange(event.currentTarget.value)}
      />
    </Field>
  );
}

function TopicField({ value, onChange }: { readonly value: string; readonly onChange: (value: string) => void }) {
  const strings = useStrings();
  const topics = usePlayground((state) => state.view.topics);
  const open = topics.filter((row) => !row.internal);
  if (open.length === 0) return <p className="progress">{strings.dialog.noTopics}</p>;
  return (
    <Field label={strings.dialog.topic}>
      <select value={value} onChange={(event) => onChange(event.currentTarget.value)}>
        {open.map((row) => (
          <option key={row.topic} value={row.topic}>
            {row.topic}
          </option>
        ))}
      </select>
    </Field>
  );
}
