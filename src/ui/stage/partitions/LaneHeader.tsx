import type { ReactNode } from 'react';
import type { Lane } from '../../../projection/lanes/lane.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, useStrings } from '../../context/playground-context.tsx';
import { openLevel } from '../shared/open-level.ts';
import { isrText, leaderText } from './lane-text.ts';

interface LaneHeaderProps {
  readonly lane: Lane;
  /** This replaces the partition's number when the stage shows two topics. */
  readonly title: string | null;
  /** The controls of the lane. */
  readonly children: ReactNode;
}

/** Names a lane and its leader, and marks the places at which its requests travel and wait. */
export function LaneHeader({ lane, title, children }: LaneHeaderProps) {
  const { store } = usePage().playground;
  const { partitions } = useStrings().stage;
  const { key } = lane;
  return (
    <header>
      <div className="lane-name">
        <h2>
          {title ?? (
            <>
              {partitions.beforeTokens(1)} <span className="partition-token plain">{lane.partition}</span>
            </>
          )}
        </h2>
        <Leader lane={lane} />
      </div>
      <LaneProblem lane={lane} />
      <span className="spacer" />
      {children}
      <button
        type="button"
        className="lane-link"
        data-anchor={`title ${key}`}
        aria-label={partitions.lane.replicasOf(key)}
        onClick={(event) =>
          openLevel(
            store,
            { level: 'replicas', chosenPartition: key },
            event.currentTarget.closest('section') ?? event.currentTarget,
          )
        }
      >
        <span>{partitions.views.replicas}</span>
        <Icon name="chevronRight" size={11} />
      </button>
      <i className="waiting-place" data-anchor={`waiting ${key}`} />
      <i className="lane-corridor" data-anchor={`corridor ${key}`} />
    </header>
  );
}

/** Names the leader in few words. Screen readers and the tooltip get the ISR too. */
function Leader({ lane }: { readonly lane: Lane }) {
  const { partitions } = useStrings().stage;
  const { leader, problem } = lane;
  if (leader === null || problem === 'creating' || problem === 'elected' || problem === 'unavailable') return null;
  const text = [leaderText(lane, partitions), ...(problem === null ? [isrText(lane, partitions)] : [])].join('. ');
  return (
    <span className="note lane-leader" title={text}>
      <i>
        <Icon name="crown" size={11} />
      </i>
      <span aria-hidden="true">{partitions.lane.leaderShort(leader)}</span>
      <span className="leader-text sr-only">{text}</span>
    </span>
  );
}

function LaneProblem({ lane }: { readonly lane: Lane }) {
  const { partitions } = useStrings().stage;
  const { problem, isr, replicas } = lane;
  if (problem === null)
    return isr.length < replicas.length ? <span className="note lane-isr">{isrText(lane, partitions)}</span> : null;
  return (
    <span className={problem === 'creating' || problem === 'elected' ? 'note lane-problem' : 'note lane-problem bad'}>
      {problem === 'belowMinIsr' || problem === 'stalled' ? partitions.lane[problem] : leaderText(lane, partitions)}
    </span>
  );
}
