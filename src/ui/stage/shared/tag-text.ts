import type { MessageView } from '../../../projection/view.ts';
import type { Dictionary } from '../../i18n/en.ts';

type TagStrings = Dictionary['stage']['tag'];

/**
 * Returns a message's label in the user's language. A fetch response without partitions has no high watermark, so it is
 * labelled as empty.
 */
export function tagText({ label, api }: MessageView, strings: TagStrings): string {
  if (label === '') return api;
  return label === 'HW' ? strings.empty : label.replace('refused', strings.refused).replace('epoch', strings.epoch);
}
