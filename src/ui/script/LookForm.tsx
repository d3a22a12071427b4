import { useShallow } from 'zustand/react/shallow';
import { focusKey } from '../../app/store/selectors.ts';
import { diskBrokerOf } from '../../app/store/shown-disk.ts';
import { sendersOf, shownSender } from '../../app/store/shown-producer.ts';
import type { CaptionStep, QuestionStep } from '../../lessons/format/lesson.ts';
import type { StageLook } from '../../lessons/format/stage-look.ts';
import { CODEC_SAMPLES, LEVELS } from '../../scenario/links/view-state.ts';
import { usePage, usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { LEVEL_DECLARATIONS } from '../stage/frame/levels.ts';
import { ValueInput } from './Inputs.tsx';

const UNCHANGED = 'unchanged';
const WITH_DETAILS = 'details';

interface LookFormProps {
  readonly step: CaptionStep | QuestionStep;
  readonly onChange: (step: CaptionStep | QuestionStep) => void;
}

/** Chooses the level that the stage changes to at a step, and its subject. */
export function LookForm({ step, onChange }: LookFormProps) {
  const { store } = usePage().playground;
  const { script, levels, stage } = usePanelStrings();
  const partitions = usePlayground(({ view }) => view.partitions);
  const topics = usePlayground(({ view }) => view.topics);
  const { look, ...withoutLook } = step;
  const change = (to: StageLook): void => onChange({ ...step, look: to });
  const chooseLevel = (value: string): void => {
    const level = value === WITH_DETAILS ? 'replicas' : LEVELS.find((name) => name === value);
    if (level === undefined) return onChange(withoutLook);
    const state = store.getState();
    if (level === 'controllers') return change({ stage: level });
    if (level === 'producer') {
      const producer = look?.producer ?? shownSender(state)?.host;
      return change({ stage: level, ...(producer === undefined ? {} : { producer }) });
    }
    const partition = look?.partition ?? focusKey(state);
    const row = partitions.find(({ key }) => key === partition);
    change({
      stage: level,
      ...(value === WITH_DETAILS ? { details: true } : {}),
      ...(partition === null ? {} : { partition }),
      ...(level === 'disk' && row !== undefined ? { broker: diskBrokerOf(state, row) } : {}),
    });
  };
  const subject = look === undefined ? null : LEVEL_DECLARATIONS[look.stage].subject;
  const { topics: _, ...unfiltered } = look ?? { stage: 'cluster' };
  return (
    <div className="script-row">
      <ValueInput
        label={script.shows}
        value={
          look === undefined
            ? UNCHANGED
            : look.details === true && look.stage === 'replicas'
              ? WITH_DETAILS
              : look.stage
        }
        options={[
          [UNCHANGED, script.sameLevel],
          ...LEVELS.map((name) => [name, levels.names[name]] as const),
          [WITH_DETAILS, `${levels.names.replicas}, ${levels.details}`],
        ]}
        onCommit={chooseLevel}
      />
      {look === undefined || subject === 'controlPlane' ? null : subject === 'topics' ? (
        <ValueInput
          key={subject}
          label={stage.simple.topic}
          value={look.topics ?? ''}
          options={[['', levels.allTopics], ...topics.map(({ topic }) => [topic, topic] as const)]}
          onCommit={(topic) => change(topic === '' ? unfiltered : { ...look, topics: topic })}
        />
      ) : look.stage === 'disk' ? (
        <ReplicaInput look={look} onChange={change} />
      ) : look.stage === 'producer' ? (
        <ProducerInputs look={look} onChange={change} />
      ) : (
        <ValueInput
          key={subject}
          label={stage.simple.pick}
          value={look.partition ?? ''}
          options={partitions.map(({ key }) => [key, key] as const)}
          onCommit={(partition) => change({ ...look, partition })}
        />
      )}
    </div>
  );
}

interface LookInputProps {
  readonly look: StageLook;
  readonly onChange: (look: StageLook) => void;
}

/** Chooses the replica whose files Disk shows. A look without a broker shows those of the preferred leader. */
function ReplicaInput({ look, onChange }: LookInputProps) {
  const { levels, stage } = usePanelStrings();
  const partitions = usePlayground(({ view }) => view.partitions);
  const brokerId = look.broker ?? partitions.find(({ key }) => key === look.partition)?.replicas[0];
  const choose = (value: string): void => {
    const [partition = '', broker] = value.split(' ');
    onChange({ stage: look.stage, partition, broker: Number(broker) });
  };
  return (
    <ValueInput
      label={levels.replica}
      value={look.partition === undefined ? '' : `${look.partition} ${brokerId ?? ''}`}
      options={partitions.flatMap(({ key, replicas }) =>
        replicas.map((id) => [`${key} ${id}`, `${key} · ${stage.broker(id)}`] as const),
      )}
      onCommit={choose}
    />
  );
}

/** Chooses the client that Producer shows, and the data on which it compares the codecs, if it does. */
function ProducerInputs({ look, onChange }: LookInputProps) {
  const { levels, script } = usePanelStrings();
  const names = usePlayground(
    useShallow(({ view }) => Object.fromEntries(sendersOf(view).map(({ host, name }) => [host, name]))),
  );
  const { codecs, ...uncompared } = look;
  const chooseSample = (value: string): void => {
    const sample = CODEC_SAMPLES.find((one) => one === value);
    onChange(sample === undefined ? uncompared : { ...look, codecs: sample });
  };
  return (
    <>
      <ValueInput
        label={levels.producer}
        value={look.producer ?? ''}
        options={Object.entries(names)}
        onCommit={(producer) => onChange({ ...look, producer })}
      />
      <ValueInput
        label={script.comparesCodecs}
        value={codecs ?? ''}
        options={[['', script.noComparison], ...CODEC_SAMPLES.map((one) => [one, script.codecSamples[one]] as const)]}
        onCommit={chooseSample}
      />
    </>
  );
}
