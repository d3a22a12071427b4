import type { ReactNode } from 'react';
import type { MessageKind } from '../../projection/view.ts';
import { usePlayground, useStrings } from '../context/playground-context.tsx';
import { Glyph } from '../components/Icon.tsx';
import { PacketShape } from '../stage/shared/PacketShape.tsx';

const KINDS: readonly MessageKind[] = ['produce', 'fetch', 'data', 'control', 'zk'];

/** The legend of the message flow. */
export function FlowLegend() {
  const strings = useStrings();
  const focus = usePlayground(({ flow }) => flow?.focus ?? null);
  const unseen = usePlayground((state) => state.flow?.unseenCount ?? 0);
  const isStale = usePlayground(
    (state) => state.flow?.leaderships.some((leadership) => leadership.staleFromUs !== null) ?? false,
  );
  const mode = usePlayground((state) => state.view.run.mode);
  const { legend } = strings.flow;
  return (
    <ul className="flow-legend" aria-label={legend.label} data-control={legend.label} tabIndex={0}>
      {KINDS.filter((kind) => kind !== 'zk' || mode === 'zookeeper').map((kind) => (
        <Entry key={kind} text={strings.stage.legend[kind]}>
          <PacketShape kind={kind} x={8} y={8} />
        </Entry>
      ))}
      {focus === null ? null : (
        <Entry text={legend.leads(focus)}>
          <rect x={4.5} y={0} width={7} height={16} fill="var(--leader-rim)" />
        </Entry>
      )}
      {isStale ? (
        <Entry text={legend.stale}>
          <rect
            x={3.5}
            y={0.5}
            width={9}
            height={15}
            fill="url(#hatch-stale)"
            stroke="var(--stale)"
            strokeDasharray="3 2"
          />
        </Entry>
      ) : null}
      <Entry text={legend.waits}>
        <rect
          x={4.5}
          y={1}
          width={7}
          height={14}
          rx={3}
          fill="var(--fetch)"
          fillOpacity={0.16}
          stroke="var(--fetch)"
          strokeWidth={1.3}
        />
      </Entry>
      <Entry text={legend.lost}>
        <Glyph name="cross" x={2} y={2} size={12} color="var(--out)" weight={2.4} />
      </Entry>
      {unseen === 0 ? null : <li>{strings.flow.unseen(unseen)}</li>}
    </ul>
  );
}

function Entry({ text, children }: { readonly text: string; readonly children: ReactNode }) {
  return (
    <li>
      <svg width={16} height={16} aria-hidden="true">
        {children}
      </svg>
      {text}
    </li>
  );
}
