/**
 * Returns `subscribe(watch)`, which returns an unsubscribe function. All subscribers share one upstream subscription,
 * which ends with the last of them.
 */
export function sharedSubscription<Watch>(
  request: (watch: Watch | null) => void,
  join: (watches: readonly Watch[]) => Watch,
): (watch: Watch) => () => void {
  const subscribers = new Set<{ readonly watch: Watch }>();
  let requested = JSON.stringify(null);
  let isDue = false;
  // Batch in a microtask, so that unsubscribing and resubscribing sends only one request.
  const scheduleRequest = (): void => {
    if (isDue) return;
    isDue = true;
    queueMicrotask(() => {
      isDue = false;
      const next = subscribers.size === 0 ? null : join([...subscribers].map(({ watch }) => watch));
      const text = JSON.stringify(next);
      if (text === requested) return;
      requested = text;
      request(next);
    });
  };
  return (watch) => {
    const subscriber = { watch };
    subscribers.add(subscriber);
    scheduleRequest();
    return () => {
      subscribers.delete(subscriber);
      scheduleRequest();
    };
  };
}
