import { useStrings, usePlayground } from '../context/playground-context.tsx';
import { focusKey } from '../../app/store/selectors.ts';
import { useIsScripted } from './use-is-scripted.ts';

/** Lists the last values that a consumer read from the partition in focus, newest first. */
export function LastRead({ host }: { readonly host: string }) {
  const { messages } = useStrings().stage;
  const isScripted = useIsScripted();
  const values = usePlayground((state) =>
    state.focus?.key === focusKey(state) ? state.focus?.lastRead[host] : undefined,
  );
  if (values === undefined || values.length === 0) return <p className="note last-read">{messages.nothingRead}</p>;
  return (
    <ul className="values last-read">
      {values.map(({ offset, value, isMine }, i) => (
        <li key={i} className={isMine || isScripted({ value }) ? 'mine' : undefined}>
          <code>{offset}</code>
          <span>{value}</span>
          {isMine ? <small>{messages.yours}</small> : null}
        </li>
      ))}
    </ul>
  );
}
