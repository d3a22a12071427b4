import type { ReactNode } from 'react';

interface SizeBarProps {
  readonly sizeBytes: number;
  /** The size without compression, which the outline shows. */
  readonly plainBytes: number;
  /** The part of both sizes that is never compressed. */
  readonly headerBytes: number;
  /** The available width, as a multiple of `plainBytes`. */
  readonly scale: number;
  /** The figures, which say in text what the bar shows. */
  readonly children: ReactNode;
}

/** Draws a size to scale inside the outline of its uncompressed size, below its figures. */
export function SizeBar({ sizeBytes, plainBytes, headerBytes, scale, children }: SizeBarProps) {
  const widthOf = (bytes: number): { readonly width: string } => ({ width: `${(100 * bytes) / plainBytes / scale}%` });
  return (
    <>
      <span className="codec-figures">{children}</span>
      <span className="size-bar" aria-hidden="true">
        {headerBytes === 0 ? null : <i className="batch-header" style={widthOf(headerBytes)} />}
        <i className="batch-body" style={widthOf(sizeBytes - headerBytes)} />
        <i className="plain-size" style={widthOf(plainBytes)} />
      </span>
    </>
  );
}
