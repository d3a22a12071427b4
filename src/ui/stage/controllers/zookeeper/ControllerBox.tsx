import { memo } from 'react';
import { brokerById } from '../../../../projection/lookup.ts';
import type {
  ControllerTask,
  ControllerWorkView,
  Progress,
  TaskStep,
} from '../../../../projection/quorum/ensemble-view.ts';
import { leaderlessCountOf } from '../../../../projection/quorum/working-partitions.ts';
import { Icon } from '../../../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import type { Rect } from '../../../layout/geometry.ts';
import { useSubject } from '../../shared/use-subject.ts';
import { boxStyle } from '../../simple/box-style.ts';
import { Meanwhile } from '../parts/Meanwhile.tsx';

interface ControllerBoxProps {
  readonly box: Rect;
  readonly work: ControllerWorkView | null;
  /** Whether ZooKeeper has a quorum. */
  readonly isUp: boolean;
}

const MIN_WIDTH_FOR_ROW = 470;
const MAX_KEY_LENGTH = 22;

/** Draws the controller, whose steps tick as they finish. */
export const ControllerBox = memo(function ControllerBox({ box, work, isUp }: ControllerBoxProps) {
  const strings = usePanelStrings().controllers.controller;
  const subject = useSubject({ kind: 'controllerSteps' });
  const isPaused = usePlayground(({ view }) => brokerById(view, work?.brokerId ?? null)?.process === 'paused');
  const title = work === null ? strings.none : strings.title(work.brokerId);
  const status = work === null ? 'absent' : isPaused && work.status !== 'orphaned' ? 'paused' : work.status;
  return (
    <section
      className={`control-card controller-box ${status} ${box.width < MIN_WIDTH_FOR_ROW ? 'in-column' : 'in-row'}`}
      style={boxStyle(box)}
      aria-label={title}
      data-subject={subject}
    >
      <header>
        <Icon name="hexagon" size={15} />
        <h3>{title}</h3>
        {work === null ? null : <span className="control-note">{strings.epoch(work.epoch)}</span>}
      </header>
      {!isUp ? (
        <Meanwhile />
      ) : status === 'active' ? (
        <Steps task={work?.task ?? null} />
      ) : (
        <>
          <p className="controller-status">{strings.statuses[status]}</p>
          {box.width < MIN_WIDTH_FOR_ROW ? <Waiting /> : <Meanwhile />}
        </>
      )}
    </section>
  );
});

function Steps({ task }: { readonly task: ControllerTask | null }) {
  const strings = usePanelStrings().controllers.controller;
  const steps: readonly (readonly [string, TaskStep])[] = [
    [strings.read[task?.trigger ?? 'brokers'], task?.read ?? 'pending'],
    [strings.write, task?.write ?? 'pending'],
    [strings.send, task?.send ?? 'pending'],
  ];
  const progress = task?.progress ?? null;
  const isLoading = task?.read === 'active';
  return (
    <>
      <ol className="controller-work">
        {steps.map(([text, step], i) => (
          <li key={i} className={step} data-step={step}>
            <span className="work-sign" role="img" aria-label={strings.steps[step]}>
              {step === 'done' ? <Icon name="check" size={11} /> : step === 'skipped' ? '–' : i + 1}
            </span>
            {text}
          </li>
        ))}
      </ol>
      {progress !== null && (isLoading || progress.total > 1) ? (
        <ProgressBar
          progress={progress}
          text={(isLoading ? strings.reads : strings.writes)(progress.done, progress.total)}
        />
      ) : task === null ? (
        <p className="control-note work-note">{strings.idle}</p>
      ) : (
        <Waiting leaderCount={task.leaderCount} />
      )}
    </>
  );
}

function ProgressBar({ progress: { done, total }, text }: { readonly progress: Progress; readonly text: string }) {
  return (
    <div className="work-progress">
      <div role="progressbar" aria-label={text} aria-valuemin={0} aria-valuemax={total} aria-valuenow={done}>
        <i style={{ width: `${(100 * done) / total}%` }} />
      </div>
      <span>{text}</span>
      <Waiting />
    </div>
  );
}

/** Counts the partitions whose stored leader is gone, or else the leaders that the task has elected. */
function Waiting({ leaderCount = 0 }: { readonly leaderCount?: number }) {
  const strings = usePanelStrings().controllers.controller;
  const count = usePlayground(({ view }) => leaderlessCountOf(view.partitions, view.metadata));
  const only = usePlayground(({ view: { partitions, metadata } }) =>
    count === 1 ? partitions.find(({ leader }) => !metadata.liveBrokers.includes(leader ?? -1))?.key : undefined,
  );
  const text = only !== undefined && only.length <= MAX_KEY_LENGTH ? strings.waitingOne(only) : strings.waiting(count);
  if (count > 0) return <p className="work-note bad">{text}</p>;
  return leaderCount === 0 ? null : <p className="control-note work-note">{strings.elected(leaderCount)}</p>;
}
