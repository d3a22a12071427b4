import { useStrings, usePlayground } from '../../context/playground-context.tsx';
import { focusKey } from '../../../app/store/selectors.ts';
import { LastRead } from '../../messages/LastRead.tsx';

/** Shows the last values that one of these consumers read from the partition in focus. */
export function LastReadSection({ hosts }: { readonly hosts: readonly string[] }) {
  const { simple } = useStrings().stage;
  const key = usePlayground(focusKey);
  const host = usePlayground(
    ({ view }) =>
      view.consumers.find((one) => hosts.includes(one.host) && one.positions.some((row) => row.key === key))?.host,
  );
  if (host === undefined) return null;
  return (
    <section className="sec">
      <h3>
        {simple.lastReadBy(host)}
        <small>{key}</small>
      </h3>
      <LastRead host={host} />
    </section>
  );
}
