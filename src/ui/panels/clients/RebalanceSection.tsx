import { scaleLinear } from 'd3-scale';
import { useRef } from 'react';
import type { RebalanceMember, RebalanceView } from '../../../projection/clients/panel-view.ts';
import { usePlayground, usePanelStrings } from '../../context/playground-context.tsx';
import { useSize } from '../../interactions/use-size.ts';
import { clockText } from '../../layout/timeline-layout.ts';
import { SvgText } from '../../components/SvgText.tsx';

const NAME_WIDTH = 84;
const ROW = 24;
const HEAD = 30;
const US_PER_MS = 1000;

/** Draws the latest rebalance as a timeline of joins and waits, with each member's partitions before and after. */
export function RebalanceSection({ rebalance }: { readonly rebalance: RebalanceView }) {
  const strings = usePanelStrings();
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  const nowUs = usePlayground((state) => (rebalance.assignedUs === null ? state.view.nowUs : 0));
  const { clients } = strings;
  const { startedUs, generationUs, assignedUs, members } = rebalance;
  const lastUs = members.reduce(
    (latest, member) => Math.max(latest, member.assignedUs ?? 0),
    Math.max(assignedUs ?? nowUs, startedUs + 1),
  );
  const firstUs = members.reduce((earliest, member) => Math.min(earliest, member.joiningUs ?? startedUs), startedUs);
  const width = size?.width ?? 0;
  const xOf = scaleLinear([firstUs, lastUs], [NAME_WIDTH, width - 8]);
  const height = HEAD + members.length * ROW + 14;
  const tookMs = Math.round(((assignedUs ?? nowUs) - startedUs) / US_PER_MS);
  return (
    <section className="stack sec rebalance">
      <h3>
        {clients.lastRebalance}
        <small className="mono">{clockText(startedUs, 'tenths')}</small>
      </h3>
      <p className="dim">{clients.reasons[rebalance.reason](rebalance.client)}</p>
      <div ref={frame}>
        {width < 120 ? null : (
          <svg width={width} height={height} role="img" aria-label={clients.rebalanceAria(members.length, tookMs)}>
            {generationUs === null ? null : (
              <Line x={xOf(generationUs)} y={10} height={height} text={clients.allJoined} />
            )}
            {assignedUs === null ? null : <Line x={xOf(assignedUs)} y={22} height={height} text={clients.assigned} />}
            {members.map((member, i) => (
              <MemberRow key={member.client} member={member} y={HEAD + i * ROW} xOf={xOf} endUs={lastUs} />
            ))}
          </svg>
        )}
      </div>
      <ul className="phases" aria-hidden>
        <li className="join">JoinGroup</li>
        <li className="sync">SyncGroup</li>
        <li className="stable">Heartbeat</li>
      </ul>
      <ul className="stack moved">
        {members.map((member) => (
          <li key={member.client}>
            <b>{member.client}</b>
            <span key={movedText(clients, member)}>{movedText(clients, member)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Line({
  x,
  y,
  height,
  text,
}: {
  readonly x: number;
  readonly y: number;
  readonly height: number;
  readonly text: string;
}) {
  return (
    <g>
      <path d={`M${x} ${y - 8}V${height - 12}`} stroke="var(--line-2)" strokeDasharray="2 3" />
      <g className="over-lines">
        <SvgText
          x={Math.max(NAME_WIDTH, x - 4)}
          y={y}
          text={text}
          size={10}
          color="var(--ink-3)"
          anchor={x > NAME_WIDTH + 60 ? 'end' : 'start'}
        />
      </g>
    </g>
  );
}

interface MemberRowProps {
  readonly member: RebalanceMember;
  readonly y: number;
  readonly xOf: (atUs: number) => number;
  readonly endUs: number;
}

function MemberRow({ member, y, xOf, endUs }: MemberRowProps) {
  const { client, joiningUs, joinedUs, assignedUs, isGone } = member;
  const bar = (fromUs: number | null, toUs: number, className: string) =>
    fromUs === null ? null : (
      <rect
        className={className}
        x={xOf(fromUs)}
        y={y + 6}
        width={Math.max(2, xOf(toUs) - xOf(fromUs))}
        height={11}
        rx={3}
      />
    );
  return (
    <g className={isGone ? 'gone' : undefined}>
      <SvgText
        x={0}
        y={y + 16}
        text={client}
        isName
        size={11}
        maxWidth={NAME_WIDTH - 6}
        color={isGone ? 'var(--dead)' : 'var(--ink-2)'}
      />
      {bar(joiningUs, joinedUs ?? endUs, 'join')}
      {bar(joinedUs, assignedUs ?? endUs, 'sync')}
      {bar(assignedUs, endUs, 'stable')}
      {isGone ? (
        <path d={`M${NAME_WIDTH} ${y + 11.5}H${xOf(endUs)}`} stroke="var(--dead)" strokeDasharray="4 4" />
      ) : null}
    </g>
  );
}

function movedText(
  clients: ReturnType<typeof usePanelStrings>['clients'],
  { before, after, isGone }: RebalanceMember,
): string {
  if (isGone) return clients.gone(before.join(' '));
  if (after === null) return clients.waitsForAssignment;
  const came = after.filter((key) => !before.includes(key));
  const went = before.filter((key) => !after.includes(key));
  const stayed = after.filter((key) => before.includes(key));
  const parts = [
    stayed.length > 0 ? `${clients.keeps} ${stayed.join(' ')}` : '',
    ...came.map((key) => `+${key}`),
    ...went.map((key) => `−${key}`),
  ].filter((part) => part !== '');
  return parts.length === 0 ? clients.gotNothing : parts.join('  ');
}
