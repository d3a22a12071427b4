export const runsEn = {
  newCluster: 'New cluster',
  title: 'Recent runs',
  hint: 'These runs are stored in this browser. A run that you changed or named stays until you delete it.',
  loading: 'Loading…',
  unavailable: 'The stored runs are not available. Another tab may be using them, or the browser may block storage.',
  details: (time: string, commands: number, branches: number) =>
    [
      `at ${time}`,
      ...(commands === 0 ? [] : [commands === 1 ? '1 action' : `${commands} actions`]),
      ...(branches === 1 ? [] : [`${branches} branches`]),
    ].join(' · '),
  isOpen: 'open now',
  open: 'Open',
  name: 'Name of the run',
  rename: 'Rename',
  save: 'Save as a file',
  remove: 'Delete',
  confirmRemove: 'Delete permanently',
  otherEngine:
    'Another version of Highwater stored this run. It has all its commands and branches, but events may have happened at other times.',
  cutPower: 'Cut power to the whole cluster',
};
