import { sum } from 'd3-array';
import { MEASURED_SECONDS } from '../../../projection/load-view.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { latencyText, millisecondsText } from './chart-figures.ts';
import { useChartStrings } from './use-chart-strings.ts';

const PARTS = ['batchMs', 'networkMs', 'queueMs', 'appendMs', 'followersMs'] as const;

/** Shows where the time of the median acknowledgment went, as bars that follow each other. */
export function AcknowledgmentChart({ isShort }: { readonly isShort: boolean }) {
  const charts = useChartStrings();
  const times = usePlayground(({ view }) => view.load?.acknowledgment ?? null);
  const isMeasured = usePlayground(({ view }) => (view.load?.points.length ?? 0) > 0);
  if (times === null)
    return (
      <>
        <figcaption>
          <b>{charts.tabs.acknowledgment}</b>
        </figcaption>
        <p>{isMeasured ? charts.noAcknowledgment(MEASURED_SECONDS) : charts.measuring}</p>
      </>
    );
  const totalMs = sum(PARTS, (part) => times[part]);
  const percent = (ms: number): string => `${totalMs === 0 ? 0 : (100 * ms) / totalMs}%`;
  return (
    <>
      <figcaption>
        <b>{(isShort ? charts.oneAcknowledgment : charts.whereTimeWent)(latencyText(charts, totalMs))}</b>
      </figcaption>
      <dl>
        {PARTS.map((part, i) => (
          <div key={part}>
            <dt title={charts.parts[part]}>{(isShort ? charts.shortParts : charts.parts)[part]}</dt>
            <dd aria-hidden>
              <i
                style={{
                  marginLeft: percent(sum(PARTS.slice(0, i), (one) => times[one])),
                  width: percent(times[part]),
                }}
              />
            </dd>
            <dd>{millisecondsText(times[part])}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
