export interface Bundle {
  readonly config: string;
  readonly entry: string;
}

export const PAGE: Bundle;
export function build(bundles: readonly Bundle[]): Promise<number>;
