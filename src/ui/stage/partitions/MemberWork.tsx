import { useRef } from 'react';
import type { RecordWork } from '../../../projection/focus/lanes-view.ts';
import type { Member } from '../../../projection/lanes/readers.ts';
import { useFrame, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { useMedia } from '../../interactions/use-media.ts';
import { clamp } from '../../layout/geometry.ts';
import { shortValue } from '../shared/short-value.ts';
import type { MemberNote } from './member-notes.ts';

/** Shows what a member is doing: a record that it processes, a note, or its last record until that is committed. */
export function MemberWork({ member, note }: { readonly member: Member; readonly note: MemberNote | undefined }) {
  const texts = useStrings().stage.partitions.member;
  const { host, process, partitions, waitingCount } = member;
  const work = usePlayground(({ focus }) => focus?.lanes?.work.find((row) => row.host === host));
  const isUncommitted = usePlayground(({ view, focus }) => {
    const { key, offset = 0 } = focus?.lanes?.work.find((row) => row.host === host) ?? {};
    const own = view.consumers.find((one) => one.host === host)?.positions.find((row) => row.key === key);
    return own !== undefined && offset < (own.position ?? 0) && offset >= (own.committed ?? 0);
  });
  const isResuming = partitions.length > 0 && partitions.every(({ position }) => position === null);
  const isBehind = partitions.some(({ lag }) => lag !== null && lag > 0);
  // The page cannot see what a real consumer does with its records.
  if (process === null && note === undefined) return null;
  return (
    <div className="member-work" data-anchor={`work ${host}`}>
      {note !== undefined ? (
        <p className={note.isBad ? 'note bad' : 'note'}>{note.text}</p>
      ) : work !== undefined && (work.period !== null || isUncommitted) ? (
        <>
          <p>
            <WorkRecord work={work} />
            {work.period === null ? <span>{texts.processed}</span> : <b>{texts.processing}</b>}
            {work.period !== null && waitingCount > 1 ? (
              <span className="note">{texts.waiting(waitingCount - 1)}</span>
            ) : null}
          </p>
          <WorkBar host={host} />
        </>
      ) : (
        <p className="note">{isResuming ? texts.resuming : isBehind ? texts.fetching : texts.nothingToProcess}</p>
      )}
    </div>
  );
}

function WorkRecord({ work: { key, offset, value } }: { readonly work: RecordWork }) {
  const { lane } = useStrings().stage.partitions;
  const isMine = usePlayground(
    ({ focus }) =>
      focus?.lanes?.logs.find((log) => log.key === key)?.records.find((one) => one.offset === offset)?.isMine === true,
  );
  return (
    <span className="work-record" data-look={isMine ? 'mine' : undefined} title={`${key}, ${lane.toOffset(offset)}`}>
      <code>{offset}</code> {shortValue(value, 64)}
    </span>
  );
}

/** The bar changes in this many steps, so that most frames leave it alone. */
const BAR_STEPS = { moving: 100, still: 4 } as const;

/** Draws how far a consumer has come with its record, in virtual time. */
export function WorkBar({ host }: { readonly host: string }) {
  const bar = useRef<HTMLElement>(null);
  const period = usePlayground(({ focus }) => focus?.lanes?.work.find((row) => row.host === host)?.period ?? null);
  const steps = BAR_STEPS[useMedia('(prefers-reduced-motion: reduce)') ? 'still' : 'moving'];
  useFrame((nowUs) => {
    const done =
      period === null ? 1 : clamp((nowUs - period.startUs) / Math.max(1, period.endUs - period.startUs), 0, 1);
    const transform = `scaleX(${Math.floor(done * steps) / steps})`;
    if (bar.current !== null && bar.current.style.transform !== transform) bar.current.style.transform = transform;
  });
  return (
    <span className="work-bar">
      <i ref={bar} />
    </span>
  );
}
