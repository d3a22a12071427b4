/** English strings for the Why panel. The explanations come from `src/projection/why`. */
export const whyEn = {
  ask: 'Why?',
  /** Used where part of the explanation is already shown. */
  whole: 'What led to this?',
  stood: (clock: string) => `Looking back at ${clock}: why did the high watermark stand where it did?`,
  label: 'Why?',
  close: 'Close the answer',
  again: 'Ask again now',
  at: (clock: string) => `as it was at ${clock}`,
  looking: 'Looking back…',
  gone: 'That is not there any more.',
  nothing: 'Nothing in this run led to it.',
  showEvent: 'Show where and when it happened',
  showMessage: (api: string, from: string, to: string) => `Show the message: ${api}, ${from} to ${to}`,
  machineHint: 'what it waits for, or what became of it',
  water: 'Why does the water stand there?',
  leader: 'Why this leader?',
  lost: 'Why were records lost?',
  eachLoss: 'Each loss has its own cause',
  quorum: 'Why is there a majority, or none?',
  controller: 'Why this controller?',
};
