import type { GaugePart } from '../../../projection/load-view.ts';

/** The parts that share a colour, from left to right. Headers and other small messages count with the first. */
const SHADES: readonly (readonly GaugePart['kind'][])[] = [
  ['other', 'producers', 'followers', 'writing', 'requests'],
  ['consumers', 'reading', 'diskWait'],
  ['move'],
];

/** Draws how full a resource is. */
export function GaugeBar({ parts }: { readonly parts: readonly Pick<GaugePart, 'kind' | 'use'>[] }) {
  return (
    <span className="gauge-bar" aria-hidden="true">
      {SHADES.map((kinds, shade) => {
        const use = parts.reduce((sum, part) => sum + (kinds.includes(part.kind) ? part.use : 0), 0);
        return use < 0.005 ? null : (
          <i key={shade} className={`shade-${shade}`} style={{ width: `${Math.round(use * 100)}%` }} />
        );
      })}
    </span>
  );
}
