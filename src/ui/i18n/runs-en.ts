export const runsEn = {
  newCluster: 'New cluster',
  title: 'Recent runs',
  hint: 'Saved in this browser. A run reopens paused, where you left it. Runs that you created, changed or named stay until you delete them.',
  notStored:
    'The current run is in memory only, so opening another one discards it. Share it or save it as a file first.',
  kept: 'Your previous run is under More ▸ Recent runs.',
  loading: 'Loading…',
  unavailable: 'The stored runs are not available. Another tab may be using them, or the browser may block storage.',
  details: ({
    brokers,
    time,
    commands,
    branches,
  }: {
    brokers: number;
    time: string;
    commands: number;
    branches: number;
  }) =>
    [
      brokers === 1 ? '1 broker' : `${brokers} brokers`,
      `at ${time}`,
      ...(commands === 0 ? [] : [commands === 1 ? '1 action' : `${commands} actions`]),
      ...(branches === 1 ? [] : [`${branches} branches`]),
    ].join(' · '),
  isOpen: 'Open now',
  open: 'Open',
  name: 'Name of the run',
  rename: 'Rename',
  save: 'Save as a file',
  remove: 'Delete',
  confirmRemove: 'Delete permanently',
  pastLimit:
    'This run opened paused, because one of its commands exceeds a limit of this version of Highwater. You can save it as a file.',
  otherEngine:
    'Another version of Highwater stored this run. It has all its commands and branches, but events may have happened at other times.',
  cutPower: 'Cut power to the whole cluster',
};
