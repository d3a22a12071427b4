/**
 * Returns `subscribe(watch)`, which returns an unsubscribe function. All subscribers share one upstream subscription,
 * which ends with the last of them.
 */
export function watchTogether<Watch>(
  ask: (watch: Watch | null) => void,
  join: (watches: readonly Watch[]) => Watch,
): (watch: Watch) => () => void {
  const lookers = new Set<{ readonly watch: Watch }>();
  let asked = JSON.stringify(null);
  let isDue = false;
  // Batch in a microtask, so that unsubscribing and resubscribing sends only one request.
  const askSoon = (): void => {
    if (isDue) return;
    isDue = true;
    queueMicrotask(() => {
      isDue = false;
      const next = lookers.size === 0 ? null : join([...lookers].map(({ watch }) => watch));
      const text = JSON.stringify(next);
      if (text === asked) return;
      asked = text;
      ask(next);
    });
  };
  return (watch) => {
    const looker = { watch };
    lookers.add(looker);
    askSoon();
    return () => {
      lookers.delete(looker);
      askSoon();
    };
  };
}
