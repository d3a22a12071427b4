import { remember } from '../../projection/remember.ts';
import type { MessageView } from '../../projection/view.ts';
import type { Dictionary } from '../i18n/en.ts';

type TagWords = Dictionary['stage']['tag'];

/** What a message is called, in the reader's language. The answer to a fetch that names no partition has no high watermark to tell. */
export function tagText({ label, api }: MessageView, words: TagWords): string {
  if (label === '') return api;
  return label === 'HW' ? words.empty : label.replace('refused', words.refused).replace('epoch', words.epoch);
}

/** Put into words once, not for each frame of its way. */
export const rememberedTagText = remember(tagText);
