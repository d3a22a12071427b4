/** English strings for sharing, import and export. */
export const sharingEn = {
  title: 'Share this run',
  link: 'Link',
  embed: 'Embed',
  what: 'What to copy',
  start: 'Start',
  starts: { beginning: 'From the beginning', moment: 'From this moment' },
  beginningHint: 'The link replays this run from the beginning, and your actions happen at the same times.',
  momentHint: (time: string) => `The link opens this run paused at ${time}, with everything that has happened so far.`,
  linkTitle: 'Title',
  note: 'Note',
  noteHint: 'Optional. Shown to anyone who opens your link.',
  copyLink: 'Copy the link',
  copyEmbed: 'Copy the HTML',
  copied: 'Copied',
  notCopied: 'The browser blocked copying. Copy the text above manually.',
  tooLate:
    'A link can cover only the first two hours of a run, because opening it replays everything up to that time. Go back to an earlier time, or save the run as a file.',
  openWhole: 'Open in the full page',
  gone: {
    replaced: 'A different run was opened in the meantime. Try again.',
    served: 'A served cluster cannot be shared. To keep its run, start highwater serve with --record.',
    notStarted: 'The cluster did not start, so there is no run to share or save.',
    died: 'The Worker for this run crashed, so the run cannot be shared or saved.',
  },
  preparing: 'Creating the link…',
  saveAs: 'Save as a file',
  saveInstead: 'Save as a file…',
  open: 'Open a scenario or a cluster',
  openOwn: 'Open a file, link or cluster description…',
  openIt: 'Open',
  openHint:
    'Paste, choose or drop Compose files, Strimzi resources, Kafka or Spring properties, or the output of Kafka’s tools. Together they become one cluster. A scenario, link or recording opens here too. Nothing is uploaded.',
  openText: 'Scenario, link, config, or Kafka tool output',
  openFile: 'Choose a file…',
  openFiles: 'Choose files…',
  openRemove: (name: string) => `Remove ${name}`,
  openNotes: { read: 'Read', assumed: 'Assumed', leftOut: 'Left out' },
  openNoText: (name: string) => `${name} is not a text file, or is too large for a scenario.`,
  openResolving: 'Playing the scenario to find the events that it waits for…',
  openProducers: 'Add producers to generate traffic',
  openCounts: (count: { brokers: number; topics: number; partitions: number; clients: number; commands: number }) =>
    `${counted(count.brokers, 'broker')}, ${counted(count.topics, 'topic')} with ${counted(count.partitions, 'partition')}, ${counted(count.clients, 'client')}, ${counted(count.commands, 'command')}.`,
  recordingCounts: (brokers: number, clients: number, end: string) =>
    `${counted(brokers, 'broker')} and ${counted(clients, 'client')}, recorded until ${end}. The topics appear when it is replayed.`,
  atLine: (line: number) => `Line ${line}`,
  atCharacter: (character: number) => `Character ${character}`,
  saveAsKind: (kind: string) => `Save as ${kind}`,
  scenarioFile: 'Scenario',
  scenarioFileHint: 'Every command with its time. Opens here and in the command-line program.',
  trace: 'Trace',
  traceHint: 'Every engine event so far, one per line. The run is replayed to produce it.',
  traceReached: (at: string, end: string) => `Replayed ${at} of ${end}…`,
  picture: 'Image',
  pictureHint: 'The stage as it looks now.',
  pictureTheme: 'Image theme',
  themes: { dark: 'Dark', light: 'Light' },
  noStage: 'The stage is hidden. Switch to it first.',
  compose: 'Docker Compose',
  composeHint:
    'The same brokers, topics, replicas and clients on Apache Kafka, with the same release and control plane.',
};

function counted(count: number, thing: string): string {
  return `${count} ${thing}${count === 1 ? '' : 's'}`;
}
