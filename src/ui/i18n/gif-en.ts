/** English strings for the GIF export. */
export const gifEn = {
  title: 'Animated GIF',
  hint: 'The view on screen in motion, with its captions or the narrator’s sentences.',
  open: 'Make a GIF…',
  limit: (minutes: number) => `The limit is ${minutes} minutes of motion, plus the pauses for reading.`,
  part: 'What to export',
  story: 'The whole story',
  range: 'A time range',
  from: 'From',
  until: 'To',
  pace: 'Pace',
  auto: 'Auto',
  invalidRange: (start: string, end: string) => `Enter two times between ${start} and ${end}, the earlier one first.`,
  drawing: (at: string, end: string) => `Drawing ${at} of ${end}. Keep this tab visible.`,
  saved: (seconds: number, megabytes: string) => `Saved a GIF of ${seconds} seconds (${megabytes} MB).`,
  cut: (at: string) =>
    `The GIF reached the limit and ends at ${at}. Choose a faster pace, or export the rest separately.`,
};
