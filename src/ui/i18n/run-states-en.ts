/** English strings for the loading and failure states. */
export const runStatesEn = {
  loading: 'Starting the cluster…',
  loadingHint: 'Each machine starts in a Worker of its own.',
  wasHidden: 'While this tab was hidden, the cluster stood still. It goes on from there.',
  offline: 'There is no network now. The cluster goes on: all of it runs in this tab.',
  memory: 'This run lives in memory only',
  memoryReasons: {
    refused: 'this browser does not let the page store anything',
    'second-tab': 'another tab holds the stored run',
    full: 'the browser has no room left',
    failed: 'storage failed',
  },
  evicted:
    'The browser had deleted disks of this run. They were written again from its history: nothing that had reached them is missing.',
  otherEngineLeft:
    'The run that you left here was made by another version of the engine, and this one cannot go on with it. A new run has begun.',
  memoryLost: (since: string) =>
    `Storage had failed at ${since}, and what came after that was in memory only: the run goes on from what had been stored before.`,
  momentEqual: (hash: string) =>
    `The moment of the link: this engine came to the same state (trace hash ${hash}). Press Play to go on.`,
  momentDiffers: (moment: { said: string; came: string; otherEngine: boolean }) =>
    `The moment of the link, but not the same state: the link says trace hash ${moment.said}, this engine came to ${moment.came}.${moment.otherEngine ? ' Another version of the engine made the link.' : ''} You can play on from here: it is a run of its own.`,
  momentUnknown:
    'Another version of the engine made this link, which does not say what state it led to: this run may be another one.',
  momentBranch: (name: string, fork: string) => `Branch “${name}”, which left its run at ${fork}.`,
  passedOver: (count: number, first: string, at: string) =>
    count === 1
      ? `A command of the link made no sense here and was passed over: ${first} at ${at}.`
      : `${count} commands of the link made no sense here and were passed over, the first of them ${first} at ${at}.`,
  failedTitle: 'This run has stopped',
  failedKinds: {
    assertion: 'The engine found a mistake of its own.',
    storage: 'The storage behind the disks failed. Kafka has nothing to do with it.',
    divergence: 'A machine and its replay disagree.',
    otherEngine: 'Another version of the engine made this link, and this one cannot play its run.',
    worker: 'A part of Highwater did not load, or this browser does not let it run.',
  },
  failedWhere: 'where',
  failedWhen: 'when',
  linkRefused: 'This link cannot be opened',
  linkRefusedAt: (place: number) =>
    `It cannot be read from character ${place} on. The run behind is not touched by it. Technical detail:`,
  runBehind: 'Go to the run behind',
  replay: 'Replay this run',
  newRun: 'Start anew',
  inMemory: 'Go on in memory',
  copyLink: 'Copy the link',
  crashed: 'The page itself failed',
  crashedHint: 'The run is kept; reload to go on.',
  reload: 'Reload',
  refusedCommand: 'Refused',
  dismiss: 'Dismiss',
  newerVersion:
    'A newer Highwater is here. It takes over when the last tab of this one is closed; your run is left alone until then.',
};
