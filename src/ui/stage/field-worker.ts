import { FieldPainting, type CardChange, type FieldPicture } from './field-painting.ts';

/** Entry of the Worker that paints a crowd's replicas. It is given one canvas after another, and answers with the number of each once that is painted. */
export type ToFieldWorker =
  | { readonly canvas: OffscreenCanvas; readonly picture: FieldPicture; readonly number: number }
  | { readonly changes: readonly CardChange[] };

let painting: FieldPainting | null = null;

self.onmessage = (event: MessageEvent) => {
  const message = event.data as ToFieldWorker;
  if ('changes' in message) {
    for (const change of message.changes) painting?.change(change);
    return;
  }
  const { canvas, picture, number } = message;
  const pen = canvas.getContext('2d');
  if (pen === null) throw new Error('expected a canvas that can be painted on');
  pen.scale(picture.ratio, picture.ratio);
  painting = new FieldPainting(pen, picture);
  // It is on the screen with the frame after the next.
  requestAnimationFrame(() => requestAnimationFrame(() => self.postMessage(number)));
};
