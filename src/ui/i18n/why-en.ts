/** English strings for the Why panel. The explanations come from `src/projection/why`. */
export const whyEn = {
  ask: 'Why?',
  /** Used where part of the explanation is already shown. */
  whole: 'What caused this?',
  stood: (clock: string) => `At ${clock}: what determined the high watermark?`,
  label: 'Why?',
  close: 'Close the explanation',
  again: 'Refresh',
  at: (clock: string) => `as of ${clock}`,
  looking: 'Finding the cause…',
  gone: 'This no longer exists.',
  nothing: 'No earlier event in this run caused it.',
  showEvent: 'Show where and when it happened',
  showMessage: (api: string, from: string, to: string) => `Show the message: ${api}, ${from} to ${to}`,
  machineHint: 'Explain its current state',
  water: 'Why is the high watermark here?',
  leader: 'Why this leader?',
  lost: 'Why were records lost?',
  eachLoss: 'Each loss has its own cause',
  quorum: 'Why is there a quorum, or none?',
  controller: 'Why this controller?',
};
