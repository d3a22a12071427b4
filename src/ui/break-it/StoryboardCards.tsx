import type { Storyboard, Frame, FrameReplica } from '../../app/break-it/storyboard.ts';
import type { GuaranteeViolation, LogViolation } from '../../scenario/claims/guarantees.ts';
import { commandTitle, frameCaption, valueText, recordStatus } from './frame-text.ts';
import { clockText } from '../layout/timeline-layout.ts';
import { Icon } from '../components/Icon.tsx';
import { useStrings, usePanelStrings } from '../context/playground-context.tsx';
import { GroupFrame } from './GroupFrame.tsx';

/** A schedule that has not been shrunk yet can have many steps, of which the last ones are shown. */
const MAX_CARDS = 12;

/** Draws one card for each step of a counterexample. */
export function StoryboardCards({
  storyboard: { frames, servers },
  violation,
}: {
  readonly storyboard: Storyboard;
  readonly violation: GuaranteeViolation;
}) {
  const strings = usePanelStrings().breakIt;
  const first = Math.max(0, frames.length - MAX_CARDS);
  return (
    <>
      {first === 0 ? null : <small>{strings.omitted(first)}</small>}
      <ol className="break-steps" aria-label={strings.storyboard} start={first + 1}>
        {frames.slice(first).map((frame, i) => {
          const isLast = frame === frames.at(-1);
          return (
            <li key={frame.atMs} className={isLast ? 'break-card violated' : 'break-card'}>
              <h3>
                <span className="break-number" aria-hidden="true">
                  {first + i + 1}
                </span>
                <span>{frame.commands.map((command) => commandTitle(strings, servers, command)).join(' · ')}</span>
                <small className="mono">{clockText(frame.atMs * 1000, 'tenths')}</small>
              </h3>
              {'group' in violation ? (
                frame.group && <GroupFrame group={frame.group} violation={violation} isLast={isLast} />
              ) : (
                <ReplicasFrame frame={frame} violation={violation} isLast={isLast} />
              )}
            </li>
          );
        })}
      </ol>
    </>
  );
}

function ReplicasFrame({
  frame,
  violation,
  isLast,
}: {
  readonly frame: Frame;
  readonly violation: LogViolation;
  readonly isLast: boolean;
}) {
  const strings = usePanelStrings().breakIt;
  return (
    <>
      <p>{frameCaption(strings, frame, violation)}</p>
      <div>
        <div className="break-replicas">
          {frame.replicas.map((replica) => (
            <Replica key={replica.brokerId} replica={replica} />
          ))}
        </div>
        {frame.cuts.map(([a, b]) => (
          <small key={`${a} ${b}`} className="break-cut">
            <Icon name="cut" size={13} />
            {strings.cut(a, b)}
          </small>
        ))}
      </div>
      <footer>
        {isLast ? <Icon name="warning" size={14} /> : null}
        {isLast
          ? strings.outcomes[violation.guarantee](valueText(violation.value))
          : recordStatus(strings, frame, violation)}
      </footer>
    </>
  );
}

const ROLE_ICONS = { leader: 'crown', isr: 'check', out: 'slash' } as const;

/** Draws the records of one replica around the violation as a small tank. */
function Replica({ replica: { brokerId, process, role, logEndOffset, cells } }: { readonly replica: FrameReplica }) {
  const strings = usePanelStrings().breakIt;
  const { stage } = useStrings();
  const isDown = process !== 'running';
  const label = [
    stage.broker(brokerId),
    stage.processes[process],
    strings.roles[role],
    strings.replica(logEndOffset),
    ...cells.flatMap(({ offset, record, isRemoved }) =>
      record === 'marked' ? [strings.hasRecord(offset)] : isRemoved ? [strings.lostRecord(offset)] : [],
    ),
  ].join(', ');
  const laterCount = logEndOffset - (cells.at(-1)?.offset ?? 0) - 1;
  return (
    <div className="break-replica" data-role={role} data-down={isDown} role="img" aria-label={label} title={label}>
      <span className="break-role">
        <Icon name={ROLE_ICONS[role]} size={13} />
        {isDown ? (
          <Icon name={process === 'paused' ? 'pause' : process === 'off' ? 'power' : 'cross'} size={13} />
        ) : null}
      </span>
      <div className="break-tank">
        {cells.map(({ offset, record, isCommitted, isRemoved }) => (
          <div key={offset} className={isCommitted && record !== 'none' ? 'committed' : ''}>
            {isRemoved ? <s>{offset}</s> : null}
            {record === 'none' ? null : <span className={record}>{offset}</span>}
          </div>
        ))}
        <div>{laterCount > 0 ? `+${laterCount}` : ''}</div>
      </div>
      <small>{stage.broker(brokerId)}</small>
    </div>
  );
}
