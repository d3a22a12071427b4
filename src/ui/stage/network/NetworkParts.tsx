import { Icon } from '../../components/Icon.tsx';
import { usePanelStrings } from '../../context/playground-context.tsx';
import type { NetworkDraft } from './use-network-draft.ts';
import { useGuard } from '../../components/use-guard.ts';

interface ChoiceProps {
  readonly label: string;
  readonly value: string;
  readonly options: readonly string[];
  /** The text of the empty value. */
  readonly empty: string;
  readonly onChoose: (value: string) => void;
}

/** A menu of hosts, ports or addresses, which always includes the current one. */
export function Choice({ label, value, options, empty, onChoose }: ChoiceProps) {
  return (
    <select
      className="mono"
      aria-label={label}
      title={value}
      value={value}
      onChange={(event) => onChoose(event.currentTarget.value)}
    >
      {Array.from(new Set([...options, value]), (one) => (
        <option key={one} value={one}>
          {/* A narrow menu has room for the ports, but not for the address on which they are published. */}
          {one.replace(/^(127\.0\.0\.1):(\d+:\d+)$/, '$2 ($1)') || empty}
        </option>
      ))}
    </select>
  );
}

export function ApplyButton({ draft }: { readonly draft: NetworkDraft }) {
  const guard = useGuard();
  const strings = usePanelStrings().network;
  const isChanged = draft.changed.length > 0;
  return (
    <span className="network-apply">
      {isChanged ? <small>{strings.notApplied}</small> : null}
      <button type="button" className={isChanged ? 'btn pri' : 'btn'} {...guard('network')} onClick={draft.apply}>
        <Icon name="undo" size={13} />
        {strings.apply}
      </button>
    </span>
  );
}

/** Shows what a process has logged about its problem. */
export function LogExcerpt({
  name,
  lines: [first, ...more],
}: {
  readonly name: string;
  readonly lines: readonly string[];
}) {
  const strings = usePanelStrings().network;
  return first === undefined ? null : (
    <figure className="network-log">
      <figcaption>{strings.log(name)}</figcaption>
      <p className="mono">{first}</p>
      <b className="mono">{more.join(' ')}</b>
    </figure>
  );
}
