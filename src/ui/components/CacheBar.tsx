interface CacheBarProps {
  readonly bytes: number;
  /** The bytes that are only in the page cache. */
  readonly unwrittenBytes: number;
  readonly isFlushing?: boolean;
}

/**
 * Shows the flushed bytes and, hatched, those that a power cut could lose. The segments are clipped instead of resized
 * to avoid layout shift.
 */
export function CacheBar({ bytes, unwrittenBytes, isFlushing = false }: CacheBarProps) {
  const share = bytes === 0 ? 0 : unwrittenBytes / bytes;
  return (
    <span className={isFlushing ? 'bar flushing' : 'bar'} aria-hidden="true">
      {bytes === 0 ? null : <i style={{ clipPath: `inset(0 ${share * 100}% 0 0)` }} />}
      <i style={{ clipPath: `inset(0 0 0 ${(1 - share) * 100}%)` }} />
    </span>
  );
}
