/** English strings for a page that is attached to `highwater serve`. */
export const servedEn = {
  bootstrapHint: 'Point your Kafka clients at these addresses.',
  pause: 'Pause view',
  pauseHint: 'Freezes this view. The cluster runs on against the wall clock.',
  play: 'Go live',
  past: 'You are viewing the past. The cluster runs on.',
  pastHint: 'Any action applies to the present.',
  toPresent: 'Back to the present',
  history: (clock: string) => `History from ${clock}`,
  historyHint:
    'A served cluster keeps up to 5 minutes of its past, and less under heavy traffic. It runs in real time, so it has no speed control, branches or links. To keep a run, start highwater serve with --record.',
  disconnected:
    'The connection to the cluster is lost, and the page is trying to attach again. If you restarted highwater serve, open the new address that it printed.',
  unreachable: 'Cannot attach to the cluster',
  attachAgain: 'Attach again',
  cannotOpen: 'This page is attached to a served cluster. To open a run or a lesson, start highwater without serve.',
  recording: {
    title: 'Recording of a served cluster',
    hint: 'Go back on the timeline, then step through the events or press Replay. The real clients are not present, so they send nothing in a new branch or after the end.',
    ends: {
      stopped: '',
      limit: 'The recording reached its limit, so the rest of the run is missing.',
      failed: 'The recorded cluster stopped with an internal error. Press Play to reproduce it.',
      interrupted: 'Its process was killed or is still running, so its last moments may be missing.',
    },
  },
  external: {
    title: 'External clients',
    client: 'External client',
    unnamed: '(no client.id)',
    none: 'No client has connected yet. Point one at:',
    disconnected: 'disconnected',
    connectionCount: (count: number) => (count === 1 ? '1 connection' : `${count} connections`),
    requests: 'requests',
    produced: 'records sent',
    fetched: 'records fetched',
    producedShort: 'sent',
    fetchedShort: 'fetched',
    brokers: 'connected brokers',
    host: 'name in the terminal',
    lastError: 'recent error',
  },
};
