import { CONFIG_ROWS } from './config-rows.ts';
import { PRODUCER_ROWS } from './producer-rows.ts';
import type { Row } from './row.ts';

/** Every row of the comparison. */
export const ROWS: readonly Row[] = [...CONFIG_ROWS, ...PRODUCER_ROWS];
