import { useStore } from 'zustand';
import { useStrings } from '../context/playground-context.tsx';
import { Icon } from './Icon.tsx';
import { dropNotice, notices } from './notices.ts';

export function Notices() {
  const shown = useStore(notices);
  const strings = useStrings();
  return (
    <div className="notices" role="status" aria-live="polite">
      {shown.map((notice) => (
        <div key={notice.id} className={`notice ${notice.kind}`}>
          <Icon name={notice.kind === 'done' ? 'check' : notice.kind === 'hint' ? 'info' : 'warning'} size={14} />
          <span>{notice.kind === 'refused' ? `${strings.states.refusedCommand}: ${notice.text}` : notice.text}</span>
          {notice.action === undefined ? null : (
            <button type="button" className="btn" onClick={notice.action.run}>
              {notice.action.label}
            </button>
          )}
          <button
            type="button"
            className="btn icon ghost small"
            onClick={() => dropNotice(notice.id)}
            aria-label={strings.states.dismiss}
          >
            <Icon name="cross" size={12} />
          </button>
        </div>
      ))}
    </div>
  );
}
