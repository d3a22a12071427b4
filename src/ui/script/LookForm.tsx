import { focusKey } from '../../app/store/selectors.ts';
import type { CaptionStep, QuestionStep } from '../../lessons/format/lesson.ts';
import type { StageLook } from '../../lessons/format/stage-look.ts';
import { LEVELS } from '../../scenario/links/view-state.ts';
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
    const partition = look?.partition ?? focusKey(store.getState());
    change({
      stage: level,
      ...(value === WITH_DETAILS ? { details: true } : {}),
      ...(partition === null ? {} : { partition }),
    });
  };
  const subject = look === undefined ? null : LEVEL_DECLARATIONS[look.stage].subject;
  const { topics: _, ...unfiltered } = look ?? { stage: 'cluster' };
  return (
    <div className="script-row">
      <ValueInput
        label={script.shows}
        value={look === undefined ? UNCHANGED : look.details === true ? WITH_DETAILS : look.stage}
        options={[
          [UNCHANGED, script.sameLevel],
          ...LEVELS.map((name) => [name, levels.names[name]] as const),
          [WITH_DETAILS, `${levels.names.replicas}, ${levels.details}`],
        ]}
        onCommit={chooseLevel}
      />
      {look === undefined ? null : subject === 'topics' ? (
        <ValueInput
          key={subject}
          label={stage.simple.topic}
          value={look.topics ?? ''}
          options={[['', levels.allTopics], ...topics.map(({ topic }) => [topic, topic] as const)]}
          onCommit={(topic) => change(topic === '' ? unfiltered : { ...look, topics: topic })}
        />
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
