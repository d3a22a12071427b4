import { usePlayground } from '../../context/playground-context.tsx';

const KEY_SHAPES = [
  'M6 1a5 5 0 1 0 .01 0z',
  'M1.5 1.5h9v9h-9z',
  'M6 0l6 6-6 6-6-6z',
  'M4 .5h4V4h3.5v4H8v3.5H4V8H.5V4H4z',
  'M6 0l1.9 3.7 4.1.7-2.9 3 .6 4.1L6 9.6l-3.7 1.9.6-4.1L0 4.4l4.1-.7z',
  'M0 9.5V8.5a6 6 0 0 1 12 0v1z',
] as const;

/** Draws a key's shape in a square of 12 units. The sample keys take the shapes in order, so that the first six all differ. */
export function KeyShape({ name }: { readonly name: string }) {
  const sample = usePlayground(
    ({ focus, view }) => (focus?.lanes?.samples[0]?.keys ?? view.producers[0]?.sampleKeys)?.indexOf(name) ?? -1,
  );
  const shape =
    (sample >= 0 ? sample : [...name].reduce((sum, letter) => sum + letter.charCodeAt(0), 0)) % KEY_SHAPES.length;
  return <path className="key-shape" d={KEY_SHAPES[shape]} fill={`var(--key-${shape})`} />;
}
