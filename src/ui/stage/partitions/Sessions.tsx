import { useRef } from 'react';
import type { MemberSession } from '../../../projection/focus/lanes-view.ts';
import type { CoordinatedMember, Coordinator } from '../../../projection/lanes/coordinator.ts';
import { useFrame, usePlayground, useStrings } from '../../context/playground-context.tsx';
import type { PlaygroundState } from '../../../app/store/playground-store.ts';
import { useMedia } from '../../interactions/use-media.ts';
import { clamp } from '../../layout/geometry.ts';
import { useSubject } from '../shared/use-subject.ts';

interface SessionsProps {
  readonly coordinator: Coordinator;
  readonly rowCount: number;
}

const MAX_RINGS = 6;
/** A ring changes in this many steps, so that most frames leave it alone. */
const RING_STEPS = { moving: 48, still: 8 } as const;

/** Shows the session of each member. If there are too few rows, the last one holds all remaining rings. */
export function Sessions({ coordinator: { members, brokerId }, rowCount }: SessionsProps) {
  const expiringIndex = usePlayground((state) =>
    members.findIndex((one) => secondsLeft(state, one, brokerId) !== null),
  );
  const isCrowded = members.length > rowCount;
  const live = members.filter(({ memberId }) => memberId !== null);
  const listed = isCrowded ? live : members;
  const named = listed.length <= rowCount ? listed : members.filter((_, i) => i === expiringIndex);
  const others = listed.filter((one) => !named.includes(one));
  const rows = named.map((one) => ({ member: one, others: rowCount === 1 ? others : [] }));
  const shared = rows.some((row) => row.others.length > 0) ? [] : others;
  return (
    <div className="sessions" data-cards>
      {rows.map((row) => (
        <SessionRow key={row.member.memberId ?? row.member.host} {...row} brokerId={brokerId} />
      ))}
      {shared.length === 0 ? null : <SharedRow members={shared} brokerId={brokerId} />}
    </div>
  );
}

function sessionOf(
  { focus }: PlaygroundState,
  { memberId }: CoordinatedMember,
  brokerId: number | null,
): MemberSession | undefined {
  return focus?.lanes?.sessions.find((one) => one.memberId === memberId && one.brokerId === brokerId);
}

/** Returns the whole seconds until a session expires, or null while heartbeats keep it alive. */
function secondsLeft(state: PlaygroundState, member: CoordinatedMember, brokerId: number | null): number | null {
  const session = sessionOf(state, member, brokerId);
  if (session === undefined) return null;
  const leftUs = session.expiresUs - state.view.nowUs;
  return member.isSilent || leftUs < session.timeoutUs / 3 ? Math.max(0, Math.ceil(leftUs / 1e6)) : null;
}

interface MemberProps {
  readonly member: CoordinatedMember;
  readonly brokerId: number | null;
}

function SessionRow({ member, others, brokerId }: MemberProps & { readonly others: readonly CoordinatedMember[] }) {
  const { coordinator } = useStrings().stage.partitions;
  const seconds = usePlayground((state) => secondsLeft(state, member, brokerId));
  const { memberId, name, host } = member;
  const subject = useSubject({ kind: 'session', host });
  return (
    <p data-subject={subject} data-anchor={`session ${host}`}>
      {memberId === null ? (
        <span className="note">{coordinator.notMember(name)}</span>
      ) : seconds === null ? (
        <span>{coordinator.session(name)}</span>
      ) : (
        <b className="bad">{coordinator.expires(name, seconds)}</b>
      )}
      {[member, ...others].slice(0, MAX_RINGS).map((one) => (
        <Ring key={one.memberId} member={one} brokerId={brokerId} />
      ))}
    </p>
  );
}

function SharedRow({ members, brokerId }: Pick<Coordinator, 'members' | 'brokerId'>) {
  const { coordinator } = useStrings().stage.partitions;
  return (
    <p>
      <span>{coordinator.sessions(members.length)}</span>
      {members.slice(0, MAX_RINGS).map((one) => (
        <Ring key={one.memberId} member={one} brokerId={brokerId} />
      ))}
    </p>
  );
}

/** Draws the part of a session that is left. It is full while the coordinator holds a request of the member. */
function Ring({ member, brokerId }: MemberProps) {
  const arc = useRef<SVGPathElement>(null);
  const session = usePlayground((state) => sessionOf(state, member, brokerId));
  const isExpiring = usePlayground((state) => secondsLeft(state, member, brokerId) !== null);
  const steps = RING_STEPS[useMedia('(prefers-reduced-motion: reduce)') ? 'still' : 'moving'];
  useFrame((nowUs) => {
    const left = session === undefined ? 1 : clamp((session.expiresUs - nowUs) / session.timeoutUs, 0, 1);
    const dashes = `${Math.ceil(left * steps) / steps} 1`;
    if (arc.current?.getAttribute('stroke-dasharray') !== dashes) arc.current?.setAttribute('stroke-dasharray', dashes);
  });
  return (
    <svg className={isExpiring ? 'session-ring bad' : 'session-ring'} viewBox="0 0 18 18" aria-hidden="true">
      <circle cx={9} cy={9} r={7} />
      {member.memberId === null ? null : <path ref={arc} d="M9 2a7 7 0 1 1-.01 0" pathLength={1} />}
    </svg>
  );
}
