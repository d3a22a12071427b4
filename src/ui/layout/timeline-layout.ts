export interface TimeWindow {
  readonly fromUs: number;
  readonly toUs: number;
}

const SECOND_US = 1_000_000;

interface TimelinePosition {
  /** The displayed time. */
  readonly nowUs: number;
  /** The latest simulated time. */
  readonly headUs: number;
  readonly spanUs: number;
}

/**
 * Returns the timeline's visible range: the entire run while it is short, then its end with some space ahead, or an
 * earlier range that contains the displayed time. It moves in steps, so that markers mostly stay still.
 */
export function timeWindow({ nowUs, headUs, spanUs }: TimelinePosition): TimeWindow {
  const step = spanUs / 8;
  if (headUs + step <= spanUs) return { fromUs: 0, toUs: spanUs };
  const toUs = Math.ceil((headUs + step) / step) * step;
  if (nowUs >= toUs - spanUs) return { fromUs: toUs - spanUs, toUs };
  const fromUs = Math.max(0, Math.floor(nowUs / (spanUs / 2)) * (spanUs / 2) - spanUs / 4);
  return { fromUs, toUs: fromUs + spanUs };
}

/** Returns a duration that holds the whole run with some space ahead. It grows in steps, so that markers mostly stay still. */
export function wholeRunSpan(headUs: number, minSpanUs: number): number {
  let spanUs = minSpanUs;
  while (headUs + spanUs / 8 > spanUs) spanUs *= 1.5;
  return spanUs;
}

/** Returns the visible duration for a timing profile and zoom level. */
export function spanOf(timing: 'classroom' | 'kafka', zoom: number): number {
  const base = timing === 'classroom' ? 40 * SECOND_US : 20 * SECOND_US;
  return base * zoom;
}

/** Formats a time as `00:24`, `00:24.3` or `00:24.310`, with hours only if needed. */
export function clockText(atUs: number, detail: 'seconds' | 'tenths' | 'millis'): string {
  const millis = Math.floor(atUs / 1000);
  const hours = Math.floor(millis / 3_600_000);
  const minutes = Math.floor(millis / 60_000) % 60;
  const seconds = Math.floor(millis / 1000) % 60;
  const head = `${hours > 0 ? `${hours}:` : ''}${two(minutes)}:${two(seconds)}`;
  if (detail === 'seconds') return head;
  const rest = String(millis % 1000).padStart(3, '0');
  return `${head}.${detail === 'tenths' ? rest.slice(0, 1) : rest}`;
}

function two(value: number): string {
  return String(value).padStart(2, '0');
}

export interface PreferredLabelPosition {
  readonly x: number;
  readonly width: number;
  readonly weight: number;
  /** Allows the label to shift off centre instead of being hidden. */
  readonly canShift?: boolean;
}

export interface LabelSpot {
  /** The left edge of the text. */
  readonly x: number;
}

const LABEL_GAP = 10;
/** A label that ends within this distance of its marker's centre still counts as above it. */
const MARK_REACH = 7;

/**
 * Centres labels above their markers within the bounds. Of two overlapping labels, the less important is null unless it
 * can shift aside.
 */
export function placeMarkLabels(
  labels: readonly PreferredLabelPosition[],
  x0: number,
  x1: number,
): (LabelSpot | null)[] {
  const spots: (LabelSpot | null)[] = labels.map(() => null);
  const taken: { from: number; to: number }[] = [];
  const order = labels.map((_, i) => i).sort((a, b) => (labels[b]?.weight ?? 0) - (labels[a]?.weight ?? 0) || b - a);
  for (const i of order) {
    const preferred = labels[i];
    if (preferred === undefined || preferred.x < x0 - 1 || preferred.x > x1 + 1) continue;
    const centred = Math.max(x0, Math.min(x1 - preferred.width, preferred.x - preferred.width / 2));
    const aside = (preferred.canShift === true ? taken : [])
      .flatMap(({ from, to }) => [from - LABEL_GAP - preferred.width, to + LABEL_GAP])
      .filter(
        (left) =>
          left >= Math.max(x0, preferred.x - preferred.width - MARK_REACH) &&
          left <= Math.min(x1 - preferred.width, preferred.x + MARK_REACH),
      );
    const x = [centred, ...aside].find((left) =>
      taken.every(({ from, to }) => left <= from - LABEL_GAP - preferred.width || left >= to + LABEL_GAP),
    );
    if (x === undefined) continue;
    spots[i] = { x };
    taken.push({ from: x, to: x + preferred.width });
  }
  return spots;
}

/** Labels closer than this would read as one. */
const CLEAR_GAP = 20;

/** Returns the x positions of the separators between close labels. */
export function separatorsOf(
  labels: readonly PreferredLabelPosition[],
  spots: readonly (LabelSpot | null)[],
): number[] {
  const taken = spots
    .flatMap((spot, i) => (spot === null ? [] : [{ from: spot.x, to: spot.x + (labels[i]?.width ?? 0) }]))
    .sort((a, b) => a.from - b.from);
  return taken.flatMap(({ to }, i) => {
    const gap = (taken[i + 1]?.from ?? Infinity) - to;
    return gap < CLEAR_GAP ? [to + gap / 2] : [];
  });
}
