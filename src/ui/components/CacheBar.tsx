interface CacheBarProps {
  readonly bytes: number;
  /** Those of them that are only in the page cache. */
  readonly unwrittenBytes: number;
  readonly isFlushing?: boolean;
}

/** How much the device has, and, hatched, what a power cut could take. The parts are clipped, so that none moves. */
export function CacheBar({ bytes, unwrittenBytes, isFlushing = false }: CacheBarProps) {
  const share = bytes === 0 ? 0 : unwrittenBytes / bytes;
  return (
    <span className={isFlushing ? 'bar flushing' : 'bar'} aria-hidden="true">
      {bytes === 0 ? null : <i style={{ clipPath: `inset(0 ${share * 100}% 0 0)` }} />}
      <i style={{ clipPath: `inset(0 0 0 ${(1 - share) * 100}%)` }} />
    </span>
  );
}
