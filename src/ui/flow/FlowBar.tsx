import { type FlowGroup, flowGroupsOf } from '../../projection/flow/flow-view.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { FlowUiState, Selected } from '../../scenario/links/view-state.ts';
import { usePage, usePlayground, useStrings, useModeStrings } from '../context/playground-context.tsx';
import { Icon } from '../components/Icon.tsx';
import { IconButton } from '../components/IconButton.tsx';
import { FLOW_ZOOMS } from '../layout/flow-scale.ts';
import { useColumns } from './use-columns.ts';
import type { ReactNode } from 'react';
import { partitionsOf } from '../subject/subjects.ts';
import { flowScope } from './flow-scope.ts';

/** The flow's toolbar, with filters for message kinds, partition and columns, and the zoom. */
export function FlowBar({ subject, children }: { readonly subject: Selected | null; readonly children: ReactNode }) {
  const { playground } = usePage();
  const strings = useStrings();
  const look = usePlayground((state) => state.uiState.flow);
  const change = (part: Partial<FlowUiState>): void => setUiState(playground.store, { flow: { ...look, ...part } });
  const toggled = <T,>(list: readonly T[], item: T): readonly T[] =>
    list.includes(item) ? list.filter((one) => one !== item) : [...list, item];
  const mode = usePlayground((state) => state.view.run.mode);
  const zoomAt = FLOW_ZOOMS.findIndex((zoom) => zoom === look.zoom);
  const zoomBy = (by: number): void => change({ zoom: FLOW_ZOOMS[zoomAt + by] ?? look.zoom });
  return (
    <div className="flow-bar" role="group" aria-label={strings.flow.filters}>
      <div className="flow-kinds" role="group" aria-label={strings.flow.kinds}>
        {flowGroupsOf(mode).map((group: FlowGroup) => (
          <Toggle
            key={group}
            text={strings.flow.groups[group]}
            hint={group === 'pulse' ? strings.flow.pulseHint : undefined}
            isOn={!look.without.includes(group)}
            onPress={() => change({ without: toggled(look.without, group) })}
          />
        ))}
      </div>
      {subject?.kind === 'topic' ? <PartitionPick subject={subject} /> : null}
      {subject?.kind === 'link' ? null : <ColumnPicks subject={subject} look={look} change={change} />}
      {look.unfolded.length === 0 ? null : (
        <Toggle text={strings.flow.foldAgain} isOn={false} onPress={() => change({ unfolded: [] })} />
      )}
      <span className="spacer" />
      {children}
      <div className="flow-zoom">
        <IconButton
          icon="minus"
          label={strings.flow.zoomOut}
          isOff={zoomAt <= 0}
          onPress={() => zoomBy(-1)}
          size="small"
        />
        <IconButton
          icon="plus"
          label={strings.flow.zoomIn}
          isOff={zoomAt >= FLOW_ZOOMS.length - 1}
          onPress={() => zoomBy(1)}
          size="small"
        />
      </div>
    </div>
  );
}

interface ToggleProps {
  readonly text: string;
  readonly hint?: string | undefined;
  readonly isOn: boolean;
  readonly onPress: () => void;
}

function Toggle({ text, hint, isOn, onPress }: ToggleProps) {
  return (
    <button type="button" className="pill flow-toggle" aria-pressed={isOn} title={hint} onClick={onPress}>
      {isOn ? <Icon name="check" size={11} /> : null}
      {text}
    </button>
  );
}

/** Selects the topic's partition whose messages and leadership are drawn. */
function PartitionPick({ subject }: { readonly subject: Selected }) {
  const { playground } = usePage();
  const strings = useStrings();
  const focus = usePlayground((state) => flowScope(state, subject).focus);
  const keys = usePlayground((state) =>
    partitionsOf(state.view, subject)
      .map(({ key }) => key)
      .join(' '),
  );
  if (focus === null) return null;
  return (
    <select
      className="pill flow-partition"
      aria-label={strings.flow.partition}
      data-control={strings.flow.partition}
      value={focus}
      onChange={({ target: { value } }) => setUiState(playground.store, { chosenPartition: value })}
    >
      {keys.split(' ').map((key) => (
        <option key={key} value={key}>
          {strings.flow.onlyFocus(key)}
        </option>
      ))}
    </select>
  );
}

interface BarPart {
  readonly subject: Selected | null;
  readonly look: FlowUiState;
  readonly change: (part: Partial<FlowUiState>) => void;
}

function ColumnPicks({ subject, look, change }: BarPart) {
  const strings = useStrings();
  const modeStrings = useModeStrings();
  const separatesServers = usePlayground((state) => flowScope(state, subject).separatesServers);
  const columns = useColumns(separatesServers);
  const shown = columns.filter(({ id }) => !look.hidden.includes(id));
  return (
    <details className="flow-columns">
      <summary className="pill" data-control={strings.flow.nodes}>
        {strings.flow.nodes} {shown.length === columns.length ? '' : `${shown.length}/${columns.length}`}
        <Icon name="chevronDown" size={10} />
      </summary>
      <div className="flow-column-picks">
        {columns.map(({ id, name }) => {
          const isOn = !look.hidden.includes(id);
          return (
            <label key={id}>
              <input
                type="checkbox"
                checked={isOn}
                disabled={isOn && shown.length <= 2}
                onChange={() =>
                  change({ hidden: isOn ? [...look.hidden, id] : look.hidden.filter((one) => one !== id) })
                }
              />
              {name}
            </label>
          );
        })}
        <label className="apart">
          <input
            type="checkbox"
            checked={separatesServers}
            disabled={separatesServers && !look.separatesServers}
            onChange={() => change({ separatesServers: !look.separatesServers })}
          />
          {modeStrings.eachServer}
        </label>
      </div>
    </details>
  );
}
