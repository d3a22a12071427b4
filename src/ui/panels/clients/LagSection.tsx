import { useMemo } from 'react';
import { committedSeries, lagSeries, offsetSeries, positionSeries } from '../../../projection/metrics/jmx.ts';
import { lagSamples } from '../../charts/lag-samples.ts';
import { usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import type { NamedLine } from '../../charts/LineChart.tsx';
import { TimelineChart } from '../metrics/TimelineChart.tsx';
import { useSeries } from '../../charts/use-series.ts';
import { measure } from '../../interactions/measure.ts';
import { fitDistinctName } from '../../layout/distinct-name.ts';
import { peerStyleOf } from '../metrics/line-styles.ts';

/**
 * The owner of a lag chart. A group's lag is what it has not committed, and a standalone consumer's is what it has not
 * read.
 */
export type LagOwner =
  | { readonly kind: 'group'; readonly groupId: string; readonly partitions: readonly string[] }
  | { readonly kind: 'consumer'; readonly host: string; readonly partitions: readonly string[] };

const MAX_LINES = 6;
const NAME_WIDTH = 52;

/**
 * Charts lag per partition. For a group it is the high watermark minus the committed offset, as in Kafka's tools, and
 * for a standalone consumer it is the high watermark minus its position, as on its card.
 */
export function LagSection({ reader }: { readonly reader: LagOwner }) {
  const strings = usePanelStrings();
  const { clients } = strings;
  const shown = reader.partitions.slice(0, MAX_LINES);
  const key = shown.join(' ');
  const group = reader.kind === 'group' ? reader.groupId : null;
  const host = reader.kind === 'consumer' ? reader.host : '';
  const end = usePlayground(({ view }) =>
    view.consumers.find((row) => row.host === host)?.isolation === 'read_committed' ? 'lastStable' : 'highWatermark',
  );
  const { timesUs, series } = useSeries(
    shown.flatMap((partition) =>
      group === null
        ? [offsetSeries(partition, end), positionSeries(partition, host), lagSeries(partition, host)]
        : [offsetSeries(partition, 'highWatermark'), committedSeries(partition, group)],
    ),
  );
  const lines = useMemo(
    () =>
      (key === '' ? [] : key.split(' ')).map((partition, i, all): NamedLine => {
        const of = (name: string): readonly number[] => series[name] ?? [];
        return {
          id: partition,
          name:
            partition.length > 9
              ? fitDistinctName(partition, all, { size: 11 }, { width: NAME_WIDTH, measure })
              : partition,
          values:
            group === null
              ? lagSamples(
                  of(offsetSeries(partition, end)),
                  of(positionSeries(partition, host)),
                  of(lagSeries(partition, host)),
                )
              : lagSamples(of(offsetSeries(partition, 'highWatermark')), of(committedSeries(partition, group))),
          look: peerStyleOf(i),
          isStepped: true,
        };
      }),
    [key, series, group, host, end],
  );
  const title = reader.kind === 'group' ? clients.lagOverTime : clients.unreadOverTime;
  return (
    <section className="stack sec">
      <h3>
        {title}
        <small>{reader.kind === 'group' ? clients.notCommitted : clients.notRead}</small>
      </h3>
      {lines.length === 0 ? (
        <p className="dim">{strings.stage.noPosition}</p>
      ) : (
        <TimelineChart
          label={title}
          timesUs={timesUs}
          lines={lines}
          height={96}
          legend={{ width: 80, values: 'onRequest' }}
        />
      )}
      {reader.kind === 'group' ? <p className="note">{clients.lagNote}</p> : null}
      {reader.partitions.length > MAX_LINES ? (
        <p className="note">{strings.stage.more(reader.partitions.length - MAX_LINES)}</p>
      ) : null}
    </section>
  );
}
