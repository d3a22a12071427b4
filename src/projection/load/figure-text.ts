/** Formats a figure with as many decimals as it needs to be of use: `0.4`, `8.3`, `33` or `1,000`. */
export function figureText(value: number): string {
  return value.toLocaleString('en', { maximumFractionDigits: value < 10 ? 1 : 0 });
}

/** Formats bytes per second in kB/s, whatever their number, so that gauges and links can be compared. */
export function byteRateText(bytesPerSecond: number): string {
  return `${figureText(bytesPerSecond / 1000)} kB/s`;
}

export function percentText(share: number): string {
  return `${Math.round(share * 100)}%`;
}
