import { usePlayground, useStrings } from '../context/playground-context.tsx';

/** Shows why a client failed to start, or nothing if it has not. */
export function StartFailure({ host }: { readonly host: string }) {
  const { stage } = useStrings();
  const cause = usePlayground(
    ({ view }) => [...view.producers, ...view.consumers].find((client) => client.host === host)?.startFailure,
  );
  return cause === undefined ? null : <p className="note bad start-failure">{stage.failedToStart(cause)}</p>;
}
