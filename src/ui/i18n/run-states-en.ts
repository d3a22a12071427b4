/** English strings for the loading and failure states. */
export const runStatesEn = {
  loading: 'Starting the cluster…',
  loadingHint: 'Everything runs in your browser.',
  wasHidden: 'The cluster was paused while this tab was hidden, and has now resumed.',
  offline: 'You are offline. The cluster keeps running, because it runs entirely in this tab.',
  memory: 'This run is in memory only',
  memoryReasons: {
    refused: 'this browser blocks storage',
    'second-tab': 'another tab is using the stored run',
    full: 'the browser’s storage is full',
    failed: 'storage failed',
  },
  nowStored: 'This run is now saved. Your other runs are under More ▸ Recent runs.',
  memoryLost: (since: string) =>
    `Storage failed at ${since}, so later events were not saved. The run continues from the last saved state.`,
  memoryBudget: (size: string) =>
    `Paused: the brokers have written ${size}, and logs stay in memory. Playing on at this rate may crash the tab.`,
  stopProducers: 'Stop generating records',
  story: 'About this run',
  pausedAt: (time: string) => `Paused at ${time}. Press Play to continue.`,
  keyEvent: 'Paused at the key event.',
  continue: 'Continue',
  momentDiffers: (moment: { expectedHash: string; actualHash: string; otherEngine: boolean }) =>
    `This run differs from the one that was shared: the link has trace hash ${moment.expectedHash}, but the replay produced ${moment.actualHash}.${moment.otherEngine ? ' The link was created with a different engine version.' : ''} You can still continue from here.`,
  recordingOtherEngine:
    'This recording was made by another engine version, so its replay may differ from the recorded run.',
  recordingDiffers: (expectedHash: string, actualHash: string) =>
    `The replay differs from the recorded run: the recording has trace hash ${expectedHash}, but the replay produced ${actualHash}.`,
  momentUnknown:
    'This link was created with a different engine version and has no trace hash, so this run may differ from the original.',
  momentBranch: (name: string, fork: string) => `Branch “${name}”, created at ${fork}.`,
  passedOver: (count: number, first: string, at: string) =>
    count === 1
      ? `One command in the link could not be applied and was skipped: ${first} at ${at}.`
      : `${count} commands in the link could not be applied and were skipped. The first was ${first} at ${at}.`,
  failedTitle: 'This run has stopped',
  failedKinds: {
    assertion: 'The engine hit an internal error.',
    storage: 'The browser storage behind the simulated disks failed. This is not a Kafka failure.',
    divergence: 'A machine’s state differs from its replay.',
    otherEngine: 'This link was created with a different engine version and cannot be replayed.',
    worker: 'Part of Highwater failed to load, or this browser blocked it.',
    unreachable:
      'The cluster has stopped, or this address is from an earlier start. Open the address that highwater serve printed.',
  },
  failedWhere: 'where',
  failedWhen: 'when',
  linkRefused: 'This link cannot be opened',
  linkRefusedAt: (place: number) => `The link is invalid from character ${place}.`,
  runNotAffected: 'Your current run is not affected. Technical detail:',
  runBehind: 'Back to the current run',
  replay: 'Replay this run',
  newRun: 'Start a new run',
  inMemory: 'Continue in memory',
  copyLink: 'Copy the link',
  crashed: 'The page crashed',
  crashedHint: 'Your run is saved. Reload to continue.',
  retry: 'Retry',
  reload: 'Reload',
  refusedCommand: 'Rejected',
  dismiss: 'Dismiss',
  newerVersion:
    'A new version of Highwater is available. It will be used once you close all Highwater tabs, or update in one of them. Your open run is not affected.',
  updateMayRead: 'A newer version of Highwater is ready, and may be able to read this.',
  updateDiscardsRun: 'The current run is in memory only, so reloading discards it.',
  updateAndReload: 'Update and reload',
};
