import { memo } from 'react';
import { showClient } from '../../../app/store/panels.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { GROUP_HEAD, type GroupFrame } from '../../layout/side-column.ts';
import { Pressable } from '../shared/Pressable.tsx';
import { SvgText } from '../shared/SvgText.tsx';

/**
 * Frames a consumer group with its name, state and generation according to the coordinator. The header opens the
 * group's panel.
 */
export const GroupBox = memo(function GroupBox({ frame }: { readonly frame: GroupFrame }) {
  const { store } = usePage().playground;
  const { group: groupWord, groupStates, generation } = useStrings().stage;
  const { group, x, y, width, height } = frame;
  const state = usePlayground(({ view }) => view.groups.find((row) => row.groupId === group)?.state);
  const generationId = usePlayground(({ view }) => view.groups.find((row) => row.groupId === group)?.generationId);
  const appearance =
    state === undefined || state === 'Empty' || state === 'Dead'
      ? 'empty'
      : state === 'Stable'
        ? 'stable'
        : 'rebalancing';
  const summary =
    generationId === undefined ? groupStates[appearance] : `${groupStates[appearance]}, ${generation(generationId)}`;
  const open = (): void => {
    const member = store.getState().view.consumers.find((row) => row.group === group);
    if (member !== undefined) showClient(store, member.host);
  };
  return (
    <g>
      <rect
        x={x + 0.5}
        y={y + 0.5}
        width={width - 1}
        height={height - 1}
        rx={15}
        fill="none"
        stroke={appearance === 'rebalancing' ? COLORS[appearance] : 'var(--line-2)'}
        strokeDasharray="2 3"
      />
      <Pressable
        press={open}
        label={`${groupWord} ${group}: ${summary}`}
        hit={
          <rect
            className="hit"
            x={x + 3}
            y={y + 3}
            width={width - 6}
            height={GROUP_HEAD - 5}
            rx={11}
            fill="transparent"
          />
        }
      >
        <SvgText x={x + 12} y={y + 16} text={group} isName bold maxWidth={width - 20} />
        <SvgText
          x={x + 12}
          y={y + 30}
          text={summary}
          size={11}
          color={COLORS[appearance]}
          maxWidth={width - 16}
          term={appearance === 'rebalancing' ? 'rebalance' : 'generation'}
        />
      </Pressable>
    </g>
  );
});

const COLORS = { empty: 'var(--ink-3)', stable: 'var(--isr)', rebalancing: 'var(--control)' } as const;
