const STEPS = [
  0, 1, 2, 3, 5, 8, 10, 15, 20, 25, 30, 40, 50, 60, 70, 80, 90, 100, 120, 140, 160, 180, 200, 220, 240, 270, 300, 350,
  400,
];
/** The steps suit a card that carries this many records per second. */
const RECORDS_PER_CARD = 100;

/** Returns the slider's rates. They are ten times as high where a card carries far more records. */
export function loadSteps(networkBytesPerSecond: number | undefined, valueBytes: number): readonly number[] {
  const recordsPerCard = (networkBytesPerSecond ?? 0) / Math.max(1, valueBytes);
  return recordsPerCard < 4 * RECORDS_PER_CARD ? STEPS : STEPS.map((step) => step * 10);
}
