import { useState } from 'react';
import type { TransitionTable } from '../../../projection/states/machine-charts.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { clockText } from '../../layout/timeline-layout.ts';
import { StateChart } from '../controller/StateChart.tsx';

interface StateCardProps<State extends string> {
  readonly title: string;
  readonly chart: TransitionTable<State>;
  readonly state: State;
  /** The last transition, if known. Otherwise the last one observed while mounted is used. */
  readonly last?: StateChange | null;
}

export interface StateChange {
  readonly from: string;
  readonly to: string;
  readonly atUs: number;
}

/** Shows one item's state machine, highlighting its current state and last transition. */
export function StateCard<State extends string>({ title, chart, state, last }: StateCardProps<State>) {
  const { playground } = usePage();
  const strings = useStrings();
  const seen = useLastChange(state);
  const change = last ?? seen;
  const counts = Object.fromEntries(Object.keys(chart.states).map((name) => [name, name === state ? 1 : 0])) as Record<
    State,
    number
  >;
  return (
    <section className="sec">
      <h3>
        {title}
        <small key={state} className="mono">
          {state}
        </small>
      </h3>
      <StateChart chart={chart} counts={counts} ringed={{}} isSingleItem last={change} />
      {change === null ? (
        <p className="note state-change">{strings.charts.noChange}</p>
      ) : (
        <button
          type="button"
          className="link state-change"
          title={strings.narrator.toMoment}
          onClick={() => playground.session.seekTo(change.atUs)}
        >
          <span className="mono">{clockText(change.atUs, 'millis')}</span> {`${change.from} → ${change.to}`}
        </button>
      )}
    </section>
  );
}

/** Returns the last observed transition, or null if there is none or it is after the displayed time. */
function useLastChange(state: string): StateChange | null {
  const nowUs = usePlayground((page) => page.view.nowUs);
  const [seen, setSeen] = useState<{ readonly state: string; readonly change: StateChange | null }>({
    state,
    change: null,
  });
  if (seen.state !== state) setSeen({ state, change: { from: seen.state, to: state, atUs: nowUs } });
  return seen.change !== null && seen.change.atUs <= nowUs ? seen.change : null;
}
