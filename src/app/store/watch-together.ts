/**
 * Several panels may look at the same part of a run at a time. It is asked for once for all of them, and given up when the last has closed. Answers with what a panel
 * calls to look; that answers with what it calls to end.
 */
export function watchTogether<Watch>(
  ask: (watch: Watch | null) => void,
  join: (watches: readonly Watch[]) => Watch,
): (watch: Watch) => () => void {
  const lookers = new Set<{ readonly watch: Watch }>();
  let asked = JSON.stringify(null);
  let isDue = false;
  // A panel that looks elsewhere ends and begins in one go: nothing is asked in between.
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
