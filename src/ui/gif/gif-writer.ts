import { GIFEncoder, nearestColorIndex, quantize } from 'gifenc';

interface Frame {
  readonly image: ImageData;
  readonly durationMs: number;
}

/** The most frequent colours stay exact, or a moving message would leave a trail on the background. */
const EXACT_COLORS = 160;
/** The palette's first entry is transparent. */
const MAX_COLORS = 255;
const KEEP_PREVIOUS_FRAME = 1;

/** Writes a looping GIF in which each frame holds only the pixels that changed. */
export class GifWriter {
  private readonly encoder = GIFEncoder();
  private previous: Uint32Array | null = null;

  add({ image: { data, width, height }, durationMs }: Frame): void {
    const pixels = new Uint32Array(data.buffer);
    const { previous } = this;
    const changed = previous === null ? [...pixels.keys()] : differences(pixels, previous);
    const counts = new Map<number, number>();
    for (const i of changed) {
      const color = colorAt(pixels, i);
      counts.set(color, (counts.get(color) ?? 0) + 1);
    }
    const colors = [...counts].sort((a, b) => b[1] - a[1]).map(([color]) => color);
    const palette = paletteOf(colors);
    const entries = new Map(colors.map((color) => [color, 1 + nearestColorIndex(palette, channelsOf(color))]));
    const indexes = new Uint8Array(pixels.length);
    for (const i of changed) indexes[i] = entries.get(colorAt(pixels, i)) ?? 0;
    this.encoder.writeFrame(indexes, width, height, {
      palette: [[0, 0, 0], ...palette],
      delay: durationMs,
      transparent: previous !== null,
      transparentIndex: 0,
      dispose: KEEP_PREVIOUS_FRAME,
    });
    this.previous = pixels;
  }

  finish(): Blob {
    this.encoder.finish();
    return new Blob([this.encoder.bytesView()], { type: 'image/gif' });
  }
}

function differences(pixels: Uint32Array, previous: Uint32Array): readonly number[] {
  const indexes: number[] = [];
  for (let i = 0; i < pixels.length; i++) if (pixels[i] !== previous[i]) indexes.push(i);
  return indexes;
}

function colorAt(pixels: Uint32Array, index: number): number {
  return (pixels[index] ?? 0) & 0xff_ff_ff;
}

function channelsOf(color: number): readonly number[] {
  return [color & 0xff, (color >> 8) & 0xff, color >> 16];
}

/** Returns a palette for colours that are sorted by falling frequency. */
function paletteOf(colors: readonly number[]): readonly (readonly number[])[] {
  if (colors.length <= MAX_COLORS) return colors.map(channelsOf);
  const rare = new Uint8Array(Uint32Array.from(colors.slice(EXACT_COLORS)).buffer);
  return [
    ...colors.slice(0, EXACT_COLORS).map(channelsOf),
    ...quantize(rare, MAX_COLORS - EXACT_COLORS, { format: 'rgb444' }),
  ];
}
