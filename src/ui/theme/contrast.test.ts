import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';

const TOKENS = readFileSync(new URL('./tokens.css', import.meta.url), 'utf8');

function tokensOf(theme: 'dark' | 'light'): ReadonlyMap<string, string> {
  const block = new RegExp(`\\[data-theme='${theme}'\\] \\{([^}]*)\\}`).exec(TOKENS)?.[1] ?? '';
  return new Map([...block.matchAll(/--([\w-]+): (#[0-9a-f]{6});/g)].map(([, name = '', color = '']) => [name, color]));
}

type Rgb = readonly [red: number, green: number, blue: number];

/** Converts an sRGB colour to linear components from 0 to 1. */
function linear(color: string): Rgb {
  const part = (at: number): number => {
    const value = Number.parseInt(color.slice(at, at + 2), 16) / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  };
  return [part(1), part(3), part(5)];
}

/** Relative luminance as WCAG defines it. */
function luminance(color: string): number {
  const [red, green, blue] = linear(color);
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

function contrast(a: string, b: string): number {
  const [dark = 0, light = 0] = [luminance(a), luminance(b)].sort((x, y) => x - y);
  return (light + 0.05) / (dark + 0.05);
}

/**
 * Simulation matrices for colour blindness: protanopia (red), deuteranopia (green) and tritanopia (blue). From Machado,
 * Oliveira and Fernandes, 2009.
 */
const BLINDNESS = {
  protanopia: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopia: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopia: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
} as const satisfies Readonly<Record<string, readonly [Rgb, Rgb, Rgb]>>;

/** Converts to CIELAB, where distance approximates perceived difference. */
function lab(color: string, [red, green, blue]: readonly [Rgb, Rgb, Rgb]): Rgb {
  const light = linear(color);
  const seen = (row: Rgb): number =>
    Math.min(
      1,
      Math.max(
        0,
        row.reduce((sum, share, i) => sum + share * (light[i] ?? 0), 0),
      ),
    );
  const [r, g, b] = [seen(red), seen(green), seen(blue)];
  const curve = (t: number): number => (t > 0.008856 ? Math.cbrt(t) : 7.787 * t + 16 / 116);
  const x = curve((0.4124 * r + 0.3576 * g + 0.1805 * b) / 0.95047);
  const y = curve(0.2126 * r + 0.7152 * g + 0.0722 * b);
  const z = curve((0.0193 * r + 0.1192 * g + 0.9505 * b) / 1.08883);
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

/** Pairs of colours that appear side by side with different meanings. Shapes also distinguish them. */
const DISTINCT_PAIRS = [
  ['leader', 'isr'],
  ['leader', 'out'],
  ['isr', 'out'],
  ['isr', 'stale'],
  ['leader', 'control'],
  ['surf', 'dry'],
  ['disk', 'dirty'],
  ['produce', 'fetch'],
] as const;
const MIN_DISTANCE = 15;

const BACKGROUNDS = ['bg', 'bg-2', 'card', 'well', 'raised'];
const TEXTS = [
  'ink',
  'ink-2',
  'ink-3',
  'fetch',
  'produce',
  'isr',
  'out',
  'stale',
  'control',
  'dirty',
  'accent',
  'e1',
  'e2',
  'e3',
  'e4',
];
const MARKS = ['dirty', 'disk', 'out', 'isr', 'dry', 'dead', 'surf', 'leader-rim', 'focus'];

describe.each(['dark', 'light'] as const)('colours of the %s theme', (theme) => {
  const tokens = tokensOf(theme);
  const weak = (names: readonly string[], minRatio: number): string[] =>
    names.flatMap((name) =>
      BACKGROUNDS.flatMap((ground) => {
        const ratio = contrast(tokens.get(name) ?? '#000000', tokens.get(ground) ?? '#000000');
        return ratio >= minRatio ? [] : [`${name} on ${ground}: ${ratio.toFixed(2)}`];
      }),
    );

  test('gives text a contrast of 4.5:1 on every background', () => {
    expect(tokens.size).toBeGreaterThan(30);
    expect(weak(TEXTS, 4.5)).toEqual([]);
  });

  test('gives graphics a contrast of 3:1', () => {
    expect(weak(MARKS, 3)).toEqual([]);
  });

  test('distinguishes leader cells from follower cells in greyscale', () => {
    expect(contrast(tokens.get('leader-rim') ?? '#000000', tokens.get('water-1') ?? '#000000')).toBeGreaterThan(1.8);
  });

  test.each(['protanopia', 'deuteranopia', 'tritanopia'] as const)(
    'keeps adjacent colours distinguishable with %s',
    (blindness) => {
      const close = DISTINCT_PAIRS.flatMap(([a, b]) => {
        const [first, second] = [a, b].map((name) => lab(tokens.get(name) ?? '#000000', BLINDNESS[blindness]));
        const distance = Math.hypot(...(first ?? []).map((value, i) => value - (second?.[i] ?? 0)));
        return distance >= MIN_DISTANCE ? [] : [`${a} and ${b}: ${distance.toFixed(1)}`];
      });
      expect(close).toEqual([]);
    },
  );

  test('gives body text a contrast of 7:1 in projector mode', () => {
    const css = readFileSync(new URL('./projector.css', import.meta.url), 'utf8');
    const block = css.split('}')[theme === 'dark' ? 0 : 1] ?? '';
    const louder = new Map(
      [...block.matchAll(/--([\w-]+): (#[0-9a-f]{6});/g)].map(([, name = '', color = '']) => [name, color]),
    );
    const faint = ['ink-2', 'ink-3'].flatMap((name) =>
      BACKGROUNDS.filter((ground) => contrast(louder.get(name) ?? '#808080', tokens.get(ground) ?? '#808080') < 7),
    );
    expect(faint).toEqual([]);
  });
});
