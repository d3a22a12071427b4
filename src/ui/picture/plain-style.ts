/** The inherited properties and their initial values. Font defaults vary by viewer, so they are empty. */
const INHERITED: Readonly<Record<string, string>> = {
  fill: '#000000',
  'fill-opacity': '1',
  'fill-rule': 'nonzero',
  stroke: 'none',
  'stroke-width': '1',
  'stroke-opacity': '1',
  'stroke-dasharray': 'none',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'paint-order': 'normal',
  'font-family': '',
  'font-size': '',
  'font-weight': '400',
  'font-style': 'normal',
  'letter-spacing': 'normal',
  'text-anchor': 'start',
  'dominant-baseline': 'auto',
};
const OWN: Readonly<Record<string, string>> = { opacity: '1', 'stop-color': '#000000', 'stop-opacity': '1' };
const NAMES = [...Object.keys(INHERITED), ...Object.keys(OWN)];

/** An element's style as SVG 1.1 attributes, with opaque colours, separate opacities and unitless lengths. */
type PlainStyle = Readonly<Record<string, string>>;

export function plainStyle(style: CSSStyleDeclaration): PlainStyle {
  const look: Record<string, string> = {};
  for (const name of NAMES) look[name] = style.getPropertyValue(name).replaceAll(/(?<=\d)px/g, '');
  for (const [name, opacity] of [
    ['fill', 'fill-opacity'],
    ['stroke', 'stroke-opacity'],
    ['stop-color', 'stop-opacity'],
  ] as const) {
    const { paint, alpha } = plainPaint(look[name] ?? '');
    look[name] = paint;
    if (alpha < 1) look[opacity] = String(Math.round(alpha * Number(look[opacity]) * 1000) / 1000);
  }
  return look;
}

/** Returns the attributes that differ from what the element inherits. `parent` is null at the root. */
export function plainAttributes(look: PlainStyle, parent: PlainStyle | null): readonly (readonly [string, string])[] {
  return Object.entries(look).filter(
    ([name, value]) => value !== '' && value !== (OWN[name] ?? (parent ?? INHERITED)[name]),
  );
}

/** Converts `rgb(1 2 3 / 0.5)` to `#010203` and an opacity. A pattern reference keeps only its id. */
export function plainPaint(value: string): { readonly paint: string; readonly alpha: number } {
  const reference = /url\(["']?[^"')]*(#[^"')]+)["']?\)/.exec(value);
  if (reference !== null) return { paint: `url(${reference[1] ?? ''})`, alpha: 1 };
  const color = /^(rgba?|color)\((?:srgb )?([^)]+)\)$/.exec(value);
  if (color === null) return { paint: value, alpha: 1 };
  const [red = 0, green = 0, blue = 0, alpha = 1] = (color[2] ?? '').split(/[\s,/]+/).map(Number);
  if (alpha === 0) return { paint: 'none', alpha: 1 };
  const scale = color[1] === 'color' ? 255 : 1;
  const hex = [red, green, blue].map((part) => Math.round(part * scale).toString(16));
  return { paint: `#${hex.map((part) => part.padStart(2, '0')).join('')}`, alpha };
}
