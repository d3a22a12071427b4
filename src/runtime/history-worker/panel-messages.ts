import { isOfCloseUp } from '../../projection/story/story-view.ts';
import type { ToViewPort } from '../api/messages.ts';

const PANEL_MESSAGES = [
  'watchFiles',
  'readFiles',
  'watchZnodes',
  'watchControllers',
  'watchMetadataLog',
  'watchClients',
  'watchMetrics',
  'watchFlow',
  'openMessage',
  'askWhy',
] as const;

/** A request of a side panel. The stage needs none of them, so their code is loaded later. */
export type PanelMessage = Extract<ToViewPort, { type: (typeof PANEL_MESSAGES)[number] }>;

export function isPanelMessage(message: ToViewPort): message is PanelMessage {
  return PANEL_MESSAGES.some((type) => type === message.type);
}

/** The projections of the close-ups are loaded with the panels too. */
export function needsPanels(message: ToViewPort): boolean {
  return message.type === 'watchStory' ? message.watch !== null && isOfCloseUp(message.watch) : isPanelMessage(message);
}
