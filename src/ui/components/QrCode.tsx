import { encode } from 'uqr';

/** Scanners need this many blank modules around a code. */
const QUIET_ZONE = 4;

/** Draws a link as a QR code, black on white in any theme. */
export function QrCode({ link, label }: { readonly link: string; readonly label: string }) {
  const { size, data } = encode(new URL(link).href, { border: QUIET_ZONE, ecc: 'M' });
  const squares = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
  return (
    <svg className="qr-code" viewBox={`0 0 ${size} ${size}`} shapeRendering="crispEdges" role="img" aria-label={label}>
      <rect width={size} height={size} fill="#fff" />
      <path d={squares.join('')} fill="#000" />
    </svg>
  );
}
