declare module 'gifenc' {
  type Color = readonly number[];
  interface FrameOptions {
    palette: readonly Color[];
    delay: number;
    transparent: boolean;
    transparentIndex: number;
    dispose: number;
  }
  export function GIFEncoder(): {
    writeFrame(indexes: Uint8Array, width: number, height: number, options: FrameOptions): void;
    finish(): void;
    bytesView(): Uint8Array<ArrayBuffer>;
  };
  export function quantize(rgba: Uint8Array, maxColors: number, options: { format: 'rgb444' }): Color[];
  export function nearestColorIndex(palette: readonly Color[], color: Color): number;
}
