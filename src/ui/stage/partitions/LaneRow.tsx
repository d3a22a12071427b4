import { memo } from 'react';
import { flushSync } from 'react-dom';
import { select } from '../../../app/store/selection.ts';
import type { Lane } from '../../../projection/lanes/lane.ts';
import { Icon } from '../../components/Icon.tsx';
import { usePage, useStrings } from '../../context/playground-context.tsx';
import { leaderText, logText, progressText } from './lane-text.ts';

/** Shows a lane as one row, which a click opens in place. */
export const LaneRow = memo(function LaneRow({ lane }: { readonly lane: Lane }) {
  const { store } = usePage().playground;
  const { stage } = useStrings();
  const { partitions } = stage;
  const [progress] = lane.progress;
  const end = Math.max(1, lane.logEndOffset);
  const share = (offset: number): string => `${Math.round(Math.min(100, (100 * offset) / end))}%`;
  const open = (): void => {
    flushSync(() => select(store, { kind: 'partition', key: lane.key }));
    document.querySelector<HTMLElement>(`[data-link-end="lane ${lane.key}"] .lane-track button`)?.focus();
  };
  const { problem } = lane;
  const isLeaderless = problem === 'noLeader' || problem === 'unavailable';
  const warnings = problem === 'belowMinIsr' || problem === 'stalled' ? [partitions.lane[problem]] : [];
  const label = [
    partitions.partition(lane.partition),
    leaderText(lane, partitions),
    ...warnings,
    logText(lane, partitions),
    ...lane.progress.map((one) => progressText(one, partitions)),
  ];
  const marks = { bookmark: progress?.committed ?? null, triangle: progress?.position ?? null };
  const fault = progress?.faults.at(-1);
  return (
    <button
      type="button"
      className="simple-card lane-row"
      data-link-end={`lane ${lane.key}`}
      aria-expanded={false}
      title={label.join('. ')}
      onClick={open}
    >
      <b>{partitions.partition(lane.partition)}</b>
      <span className={isLeaderless ? 'row-leader bad' : 'row-leader'}>
        <Icon name={isLeaderless ? 'warning' : problem === 'elected' ? 'clock' : 'crown'} size={11} />
        {lane.leader === null ? partitions.lane.noLeader : stage.broker(lane.leader)}
      </span>
      {warnings.length === 0 ? null : <span className="note bad row-problem">{warnings}</span>}
      <span className="row-log">
        <i style={{ width: share(lane.highWatermark) }} />
        {(['bookmark', 'triangle'] as const).map((name) =>
          marks[name] === null ? null : (
            <span key={name} className={name} style={{ left: share(marks[name]) }}>
              <Icon name={name} size={11} />
            </span>
          ),
        )}
      </span>
      <code>{lane.highWatermark}</code>
      <span className="row-owner">{progress === undefined ? '' : (progress.owner ?? partitions.lane.noConsumer)}</span>
      <span className="row-lag">
        {progress === undefined || progress.lag === null ? '' : `${partitions.lag} ${progress.lag}`}
      </span>
      <b className="row-fault bad">{fault === undefined ? '' : partitions.lane.badge(fault.times)}</b>
    </button>
  );
});
