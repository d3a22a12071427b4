import type { Size } from '../interactions/use-size.ts';
import { FieldPainting, type CardChange, type FieldPicture } from './field-painting.ts';
import type { ToFieldWorker } from './field-worker.ts';
import { LayerCanvas } from './layer-canvas.ts';

/**
 * The canvas of a crowd's replicas. The page paints it whole, as only so it is in step with the cards in a gesture. While the run plays, a Worker
 * takes over with a canvas of its own, and is told what changes. Where there is none, the page goes on by itself.
 */
export class FieldCanvas {
  private readonly own: LayerCanvas;
  private readonly lent: LayerCanvas;
  private readonly onLost: () => void;
  /** Of the page's own canvas, for as long as that is there. */
  private painting: FieldPainting | null = null;
  private worker: Worker | null = null;
  /** How many canvases the Worker was given, and the last of them while it is in use. */
  private lentCount = 0;
  private lentCanvas: HTMLCanvasElement | null = null;
  private mayLend = 'transferControlToOffscreen' in HTMLCanvasElement.prototype;

  /** `onLost` is called when the Worker has failed, and all must be painted again. */
  constructor(parent: HTMLElement, onLost: () => void) {
    this.own = new LayerCanvas(parent);
    this.lent = new LayerCanvas(parent);
    this.onLost = onLost;
  }

  /** All of it anew, in this frame. */
  paint(size: Size, picture: FieldPicture): void {
    this.takeBack();
    this.own.paint(size, (pen) => (this.painting = new FieldPainting(pen, picture)));
  }

  /** Has the Worker paint from now on, unless it does already. `now` gives what stands on the canvas. */
  lend(size: Size, now: () => FieldPicture): void {
    if (this.lentCanvas !== null || !this.mayLend) return;
    this.lentCanvas = this.lent.fitted(size);
    // Over the page's own it would darken all edges.
    this.lentCanvas.style.opacity = '0';
    const canvas = this.lentCanvas.transferControlToOffscreen();
    this.post({ canvas, picture: now(), number: ++this.lentCount }, [canvas]);
  }

  change(changes: readonly CardChange[]): void {
    for (const change of changes) this.painting?.change(change);
    if (this.lentCanvas !== null && changes.length > 0) this.post({ changes });
  }

  /** No canvas and no Worker, until it is painted again. */
  remove(): void {
    this.takeBack();
    this.removeOwn();
    this.worker?.terminate();
    this.worker = null;
  }

  private post(message: ToFieldWorker, transfer: Transferable[] = []): void {
    (this.worker ??= this.startWorker()).postMessage(message, transfer);
  }

  private startWorker(): Worker {
    const worker = new Worker(new URL('./field-worker.ts', import.meta.url), { type: 'module', name: 'replicas' });
    worker.onmessage = ({ data }: MessageEvent) => {
      if (this.lentCanvas === null || data !== this.lentCount) return;
      this.lentCanvas.style.opacity = '';
      this.removeOwn();
    };
    worker.onerror = () => {
      this.mayLend = false;
      this.remove();
      this.onLost();
    };
    return worker;
  }

  private takeBack(): void {
    this.lentCanvas = null;
    this.lent.remove();
  }

  private removeOwn(): void {
    this.painting = null;
    this.own.remove();
  }
}
