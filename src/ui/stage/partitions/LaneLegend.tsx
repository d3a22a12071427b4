import { memo } from 'react';
import { Icon } from '../../components/Icon.tsx';
import { usePlayground, useStrings } from '../../context/playground-context.tsx';

export const LaneLegend = memo(function LaneLegend() {
  const { legend } = useStrings().stage.partitions;
  const hasTransactions = usePlayground(
    ({ focus }) =>
      focus?.lanes?.logs.some(({ records }) => records.some(({ transaction }) => transaction !== null)) === true,
  );
  const swatches = hasTransactions
    ? (['belowWatermark', 'open', 'aborted', 'marker'] as const)
    : (['committed', 'uncommitted'] as const);
  return (
    <p className="lane-legend when-tall">
      {swatches.map((name) => (
        <span key={name}>
          <i data-look={name} />
          {legend[name]}
        </span>
      ))}
      {(hasTransactions ? [] : (['bookmark', 'triangle'] as const)).map((name) => (
        <span key={name} className={name}>
          <Icon name={name} size={12} />
          {legend[name]}
        </span>
      ))}
    </p>
  );
});
