import { Icon } from '../../components/Icon.tsx';
import type { Cargo, MessageLabel } from './message-label.ts';

/** Renders what is written on a message. */
export function LabelParts({ label: { text, icon, cargo, tokens, bookmarks } }: { readonly label: MessageLabel }) {
  return (
    <>
      {icon === undefined ? null : <Icon name={icon} size={13} />}
      <span>{text}</span>
      {cargo === undefined ? null : <CargoParts cargo={cargo} />}
      {tokens?.map((token) => (
        <span key={token} className="message-token">
          {token}
        </span>
      ))}
      {bookmarks === undefined ? null : (
        <span className="message-bookmarks">
          <Icon name="bookmark" size={12} />
          {bookmarks.join(', ')}
        </span>
      )}
    </>
  );
}

export function CargoParts({ cargo: { offset, text, isMine, moreCount } }: { readonly cargo: Cargo }) {
  return (
    <span className={isMine ? 'message-cargo mine' : 'message-cargo'}>
      {offset === '' ? null : <span className="mono">{offset}</span>}
      {text === '' ? null : <span className="cargo-text">{text}</span>}
      {moreCount === 0 ? null : <span className="cargo-more">+{moreCount}</span>}
    </span>
  );
}
