import { memo, useState } from 'react';
import { Icon } from '../../components/Icon.tsx';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';
import { ShareLegend } from './lazy-share-parts.ts';

interface LegendProps {
  readonly hasShareGroup: boolean;
}

/** Explains the looks of records and marks. It tells a committed record, offset and transaction apart. */
export const LaneLegend = memo(function LaneLegend({ hasShareGroup }: LegendProps) {
  const { legend } = useStrings().stage.partitions;
  const hasTransactions = usePlayground(
    ({ focus }) =>
      focus?.lanes?.logs.some(({ records }) => records.some(({ transaction }) => transaction !== null)) === true,
  );
  const swatch = (name: 'committed' | 'uncommitted' | 'marker' | 'open' | 'aborted') => (
    <span key={name}>
      <i data-look={name} />
      {legend[name]}
    </span>
  );
  return (
    <p className="lane-legend">
      {(['committed', 'uncommitted'] as const).map(swatch)}
      {(['bookmark', 'triangle'] as const).map((name) => (
        <span key={name} className={name}>
          <Icon name={name} size={12} />
          {legend[name]}
        </span>
      ))}
      {hasTransactions ? (['marker', 'open', 'aborted'] as const).map(swatch) : null}
      {hasShareGroup ? <ShareLegend /> : null}
    </p>
  );
});

/** Opens the legend on a stage that has no row for it. */
export function LegendButton({ hasShareGroup }: LegendProps) {
  const { legend } = useStrings().stage.partitions;
  const [isOpen, setOpen] = useState(false);
  return (
    <div className="legend-button">
      <button
        type="button"
        className="btn ghost"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
        onBlur={() => setOpen(false)}
        onKeyDown={(event) => {
          if (event.key !== 'Escape' || !isOpen) return;
          event.preventDefault();
          setOpen(false);
        }}
      >
        {legend.title}
      </button>
      {isOpen ? <LaneLegend hasShareGroup={hasShareGroup} /> : null}
    </div>
  );
}
