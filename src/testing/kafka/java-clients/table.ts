import { CONFIG_ROWS } from './config-rows.ts';
import { CONSUMER_ROWS } from './consumer-rows.ts';
import { PRODUCER_ROWS } from './producer-rows.ts';
import type { Row } from './row.ts';
import { SHARE_CONSUMER_ROWS } from './share-consumer-rows.ts';

/** Every row of the comparison. */
export const ROWS: readonly Row[] = [...CONFIG_ROWS, ...PRODUCER_ROWS, ...CONSUMER_ROWS, ...SHARE_CONSUMER_ROWS];
